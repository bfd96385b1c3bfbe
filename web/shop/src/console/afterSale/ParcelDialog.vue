<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import { parseTracking } from '../orders/tracking'
import TrackingInputs from '../orders/TrackingInputs.vue'
import type { ConsoleParcel } from '../orders/useOrders'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { CancelFulfillmentMutation, UpdateFulfillmentTrackingMutation } from './documents'
import { useFinish } from './useFinish'

/** Changes a parcel's tracking, or cancels the parcel. */
const props = defineProps<{ parcel: ConsoleParcel; mode: 'track' | 'cancel'; hasLabel?: boolean }>()
const emit = defineEmits<{ tried: []; close: [] }>()
const finish = useFinish(emit)

const isTracking = props.mode === 'track'
const texts = isTracking ? 'consoleOrders.acts.track' : 'consoleAfterSale.parcels.cancel'
const known = props.parcel.tracking
const typed = ref({ carrier: known?.carrier ?? '', number: known?.number ?? '', url: known?.url ?? '' })
const tracking = computed(() => parseTracking(typed.value))
// The old link would lead to the old parcel.
watch([() => typed.value.carrier, () => typed.value.number], () => {
  if (typed.value.url === known?.url) typed.value.url = ''
})

const track = useAction(UpdateFulfillmentTrackingMutation)
const cancel = useAction(CancelFulfillmentMutation)
const { pending, userErrors, fault } = isTracking ? track : cancel

async function confirm() {
  const { id } = props.parcel
  if (!isTracking) finish(await cancel.run({ id }), `${texts}.done`)
  else if (tracking.value) finish(await track.run({ id, tracking: tracking.value }), `${texts}.done`)
}
</script>

<template>
  <FormDialog
    open
    :title="$t(`${texts}.title`, { n: parcel.number })"
    :text="$t(`${texts}.text`)"
    :confirm="$t(`${texts}.action`)"
    :destructive="!isTracking"
    :disabled="isTracking && !tracking"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <TrackingInputs v-if="isTracking" v-model="typed" required />
    <p v-else-if="hasLabel" class="border-l-2 border-warning pl-3 text-sm">{{ $t('consoleLabels.void.withParcel') }}</p>
  </FormDialog>
</template>
