<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import { parseTracking } from '../orders/tracking'
import TrackingInputs from '../orders/TrackingInputs.vue'
import type { ConsoleParcel } from '../orders/useOrders'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { CancelFulfillmentMutation, UpdateFulfillmentTrackingMutation } from './documents'

/** Changes a parcel's tracking, or cancels the parcel. */
const props = defineProps<{ parcel: ConsoleParcel; mode: 'track' | 'cancel'; hasLabel?: boolean }>()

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

function confirm() {
  const { id } = props.parcel
  return isTracking ? tracking.value && track.run({ id, tracking: tracking.value }) : cancel.run({ id })
}
</script>

<template>
  <FormDialog
    :title="$t(`${texts}.title`, { n: parcel.number })"
    :text="$t(`${texts}.text`)"
    :confirm="$t(`${texts}.action`)"
    :success="$t(`${texts}.done`)"
    :destructive="!isTracking"
    :disabled="isTracking && !tracking"
    :action="isTracking ? track : cancel"
    :submit="confirm"
  >
    <TrackingInputs v-if="isTracking" v-model="typed" required />
    <p v-else-if="hasLabel" class="border-l-2 border-warning pl-3 text-sm">{{ $t('consoleLabels.void.withParcel') }}</p>
  </FormDialog>
</template>
