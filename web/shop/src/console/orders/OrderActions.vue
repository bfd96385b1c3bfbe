<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import ActionDialog from '../parts/ActionDialog.vue'
import PaymentFlags from './PaymentFlags.vue'
import TrackingInputs from './TrackingInputs.vue'
import { flagsOf, isShippable } from './outcomes'
import { parseTracking } from './tracking'
import { useOrderActs } from './useOrderActs'
import type { Act } from './useOrderActs'
import type { ConsoleOrder, ConsoleSaga } from './useOrders'

/** What can be done with an order as it stands; each act says first what it will do. */
const props = defineProps<{ order: ConsoleOrder; saga: ConsoleSaga | null }>()
const emit = defineEmits<{ opened: []; done: [] }>()
const { t } = useI18n()
const toast = useToast()
const { acts, pending, userErrors, fault } = useOrderActs()

const LOOKS: Record<Act, { icon: string; destructive: boolean }> = {
  retry: { icon: 'i-lucide-rotate-cw', destructive: false },
  ship: { icon: 'i-lucide-truck', destructive: false },
  deliver: { icon: 'i-lucide-package-check', destructive: false },
  track: { icon: 'i-lucide-map-pin', destructive: false },
  cancel: { icon: 'i-lucide-ban', destructive: true },
}

const isPickup = computed(() => props.order.shippingMethod?.pickup === true)
/** The key of an action's texts. */
const keyOf = (act: Act) => `consoleOrders.${isPickup.value && (act === 'ship' || act === 'deliver') ? 'pickupActs' : 'acts'}.${act}`

const possible = computed(() => {
  const { status, cancellable } = props.order
  const offers: [Act, boolean][] = [
    ['retry', props.saga?.status === 'STUCK'],
    ['ship', isShippable(props.order)],
    ['deliver', status === 'SHIPPED'],
    ['track', status === 'SHIPPED' && !isPickup.value],
    ['cancel', cancellable],
  ]
  return offers.filter(([, isPossible]) => isPossible).map(([act]) => act)
})

const asked = ref<Act | null>(null)
const reason = ref('')
const typed = ref({ carrier: '', number: '', url: '' })
const tracking = computed(() => parseTracking(typed.value))
const isIncomplete = computed(
  () => (asked.value === 'ship' && tracking.value === undefined) || (asked.value === 'track' && !tracking.value),
)
const shipsAnyway = ref(false)
const needsConsent = computed(() => asked.value === 'ship' && flagsOf(props.order).length > 0)

/** Cancelling moves no money for an unpaid order or a bank transfer. */
function textOf(act: Act) {
  if (act === 'cancel' && props.order.awaitingPayment) return 'unpaid'
  return act === 'cancel' && props.order.paymentMethodKind === 'BANK_TRANSFER' ? 'manual' : 'text'
}

function ask(act: Act) {
  const { carrier = '', number = '', url } = props.order.tracking ?? {}
  typed.value = { carrier, number, url: url ?? '' }
  shipsAnyway.value = false
  asked.value = act
  // A dispute or refund may have arrived since the last poll.
  emit('opened')
}

async function confirm(act: Act) {
  const isDone = await acts[act](props.order, { reason: reason.value.trim(), tracking: tracking.value })
  if (!isDone) return
  toast.add({ title: t(`${keyOf(act)}.done`), icon: 'i-lucide-check' })
  asked.value = null
  emit('done')
}
</script>

<template>
  <UButton
    v-for="(act, index) in possible"
    :key="act"
    :color="index === 0 && !LOOKS[act].destructive ? 'primary' : 'neutral'"
    :variant="index === 0 && !LOOKS[act].destructive ? 'solid' : 'outline'"
    :icon="LOOKS[act].icon"
    @click="ask(act)"
  >
    {{ $t(`${keyOf(act)}.action`) }}
  </UButton>
  <ActionDialog
    v-if="asked"
    open
    :title="$t(`${keyOf(asked)}.title`)"
    :text="$t(`${keyOf(asked)}.${textOf(asked)}`)"
    :confirm="$t(`${keyOf(asked)}.action`)"
    :destructive="LOOKS[asked].destructive"
    :disabled="isIncomplete || (needsConsent && !shipsAnyway)"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="asked = null"
    @confirm="confirm(asked)"
  >
    <UFormField v-if="asked === 'cancel'" :label="$t('consoleOrders.reason')" :hint="$t('consoleOrders.optional')">
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
    <template v-if="needsConsent">
      <PaymentFlags :order="order" />
      <UCheckbox v-model="shipsAnyway" :label="$t('consoleOrders.flags.shipAnyway')" />
    </template>
    <TrackingInputs v-if="(asked === 'ship' && !isPickup) || asked === 'track'" v-model="typed" :required="asked === 'track'" />
  </ActionDialog>
</template>
