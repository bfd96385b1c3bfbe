<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { isZero } from '@/ui/money'
import TextField from '@/ui/TextField.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import OriginSelect from '../afterSale/OriginSelect.vue'
import { chosenItems, isEverything, linesOf, unitCount } from '../afterSale/quantities'
import type { Line, Typed } from '../afterSale/quantities'
import QuantityPicker from '../afterSale/QuantityPicker.vue'
import { isInProgress, readWeightGrams } from '../labels/labels'
import LabelPrice from '../labels/LabelPrice.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import PaymentFlags from './PaymentFlags.vue'
import TrackingInputs from './TrackingInputs.vue'
import { isPaidDirectly, isShippable, isToCollect, shippingFlagsOf } from './outcomes'
import { isToPack, weightGrams, whyNoLabel } from './bulk/packing'
import { parseTracking } from './tracking'
import { useOrderActions } from './useOrderActions'
import type { Act } from './useOrderActions'
import type { ConsoleItem, ConsoleOrder, ConsoleSaga } from './useOrders'

/** The actions available for an order, each with a confirmation. */
const props = defineProps<{ order: ConsoleOrder; saga: ConsoleSaga | null; buysLabels?: boolean }>()
const emit = defineEmits<{ opened: []; done: [] }>()
const { can } = useSession()
const { t } = useI18n()
const { money } = useFormat()
const toast = useToast()
const { acts, ...action } = useOrderActions()

const LOOKS: Record<Act, { icon: string; destructive: boolean }> = {
  retry: { icon: 'i-lucide-rotate-cw', destructive: false },
  label: { icon: 'i-lucide-tag', destructive: false },
  ship: { icon: 'i-lucide-truck', destructive: false },
  deliver: { icon: 'i-lucide-package-check', destructive: false },
  cancel: { icon: 'i-lucide-ban', destructive: true },
}

const isPickup = computed(() => props.order.shippingMethod?.pickup === true)
/** The key of an action's texts. */
const keyOf = (act: Act) =>
  `consoleOrders.${isPickup.value && (act === 'ship' || act === 'deliver') ? 'pickupActs' : 'acts'}.${act}`

const possible = computed(() => {
  const { status, cancellable, labels } = props.order
  const needsLabel = props.buysLabels && !whyNoLabel(props.order) && !labels?.some(isInProgress)
  const offers: [Act, boolean][] = [
    ['retry', props.saga?.status === 'STUCK' && can('SYSTEM_WRITE')],
    ['label', Boolean(needsLabel) && can('ORDERS_WRITE')],
    ['ship', isShippable(props.order) && can('ORDERS_WRITE')],
    ['deliver', status === 'SHIPPED' && can('ORDERS_WRITE')],
    ['cancel', cancellable && can('REFUNDS_WRITE')],
  ]
  return offers.filter(([, isPossible]) => isPossible).map(([act]) => act)
})

const asked = ref<Act | null>(null)
const reason = ref('')
const typed = ref({ carrier: '', number: '', url: '' })
const tracking = computed(() => parseTracking(typed.value))
/** The units that were left to ship when the dialog opened. */
const lines = shallowRef<readonly Line[]>([])
const quantities = ref<Typed>({})
const chosen = computed(() => chosenItems(lines.value, quantities.value))
const isPartial = computed(() => !isEverything(lines.value, quantities.value))
const locationId = ref<string | null | undefined>(null)
/** The weight follows the chosen units until staff type one. */
const typedWeight = ref<string | null>(null)
const weight = computed(() => typedWeight.value ?? String(weightGrams(props.order, chosen.value) || ''))
const serviceId = ref<string>()
const isParcel = computed(() => asked.value === 'ship' || asked.value === 'label')
const isIncomplete = computed(() => {
  const lacksDetails = asked.value === 'label' ? !readWeightGrams(weight.value) : tracking.value === undefined
  return isParcel.value && (lacksDetails || locationId.value === undefined || !chosen.value?.length)
})
const toCollect = computed(() => {
  if (!isToCollect(props.order) || asked.value === 'label') return null
  return asked.value === 'ship' ? props.order.current.amountToCollect : props.order.balanceDue
})
const shipsAnyway = ref(false)
const isHandover = computed(() => isParcel.value || (asked.value === 'deliver' && isPickup.value))
/** Stays set while the dialog is open, because the next attempt clears the errors. */
const isUncaptured = ref(false)
const flags = computed(() => [...shippingFlagsOf(props.order), ...(isUncaptured.value ? ['CAPTURE_UNCONFIRMED'] : [])])
const needsConsent = computed(() => isHandover.value && flags.value.length > 0)

/** Cancelling moves no money for an order that is unpaid, or was paid to staff. */
function textOf(act: Act) {
  if (act !== 'cancel') return 'text'
  const { awaitingPayment, paymentProcessing, payments, balanceDue } = props.order
  if (paymentProcessing) return 'processing'
  if (props.order.amountHeld) return 'held'
  const received = payments?.filter(({ captured }) => !isZero(captured.amount))
  if (received ? received.length === 0 && !isZero(balanceDue.amount) : awaitingPayment) return 'unpaid'
  return (received?.some(({ manual }) => manual) ?? isPaidDirectly(props.order)) ? 'manual' : 'text'
}

function ask(act: Act) {
  typed.value = { carrier: '', number: '', url: '' }
  // The last goods take along the units that need no shipping.
  const goods = props.order.items.filter(isToPack)
  lines.value = linesOf<ConsoleItem>(goods.length > 0 ? goods : props.order.items, (item) => item.unshippedQuantity)
  quantities.value = {}
  typedWeight.value = null
  serviceId.value = undefined
  shipsAnyway.value = isUncaptured.value = false
  asked.value = act
  // A dispute or refund may have arrived since the last poll.
  emit('opened')
}

/** Scales end a weight with Enter, which must not buy. */
function ignoreEnter(event: KeyboardEvent) {
  if (asked.value === 'label' && !(event.target instanceof HTMLButtonElement)) event.preventDefault()
}

async function confirm(act: Act) {
  const items = isPartial.value ? chosen.value : null
  action.reset()
  const details = {
    reason: reason.value.trim(),
    tracking: tracking.value,
    items,
    locationId: locationId.value,
    weightGrams: readWeightGrams(weight.value),
    serviceId: serviceId.value || undefined,
    shipAnyway: shipsAnyway.value,
  }
  // A refusal may be due to a flag that the page does not show yet.
  if (!(await acts[act](props.order, details))) {
    const isUnconfirmed =
      action.fault.value || action.userErrors.value.some(({ code }) => code === 'CAPTURE_UNCONFIRMED')
    isUncaptured.value ||= Boolean(props.order.amountHeld && isUnconfirmed)
    return emit('opened')
  }
  toast.add({ title: t(`${keyOf(act)}.${items && act === 'ship' ? 'partlyDone' : 'done'}`), icon: 'i-lucide-check' })
  emit('done')
  return true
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
  <FormDialog
    v-if="asked"
    :title="$t(`${keyOf(asked)}.title`)"
    :text="$t(`${keyOf(asked)}.${textOf(asked)}`)"
    :confirm="$t(`${keyOf(asked)}.action`)"
    :destructive="LOOKS[asked].destructive"
    :disabled="isIncomplete || (needsConsent && !shipsAnyway && !isUncaptured)"
    :action="action"
    :submit="() => asked && confirm(asked)"
    @close="asked = null"
  >
    <UFormField v-if="asked === 'cancel'" :label="$t('consoleOrders.reason')" :hint="$t('consoleOrders.optional')">
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
    <p v-else-if="toCollect" class="border-l-2 border-warning pl-3 text-sm">
      {{ $t(`consoleOrders.balance.${isPartial ? 'collectShare' : 'collect'}`, { amount: money(toCollect) }) }}
    </p>
    <p v-else-if="isParcel && order.amountHeld" class="text-sm">
      {{ $t('consoleOrders.hold.atShipping', { amount: money(order.amountHeld) }) }}
    </p>
    <template v-if="needsConsent">
      <PaymentFlags :flags="flags" :shortages="order.stockShortages" />
      <UCheckbox
        v-model="shipsAnyway"
        :label="$t(`consoleOrders.flags.${isPickup ? 'handOverAnyway' : 'shipAnyway'}`)"
      />
    </template>
    <div v-if="isParcel" class="space-y-5 empty:hidden" @keydown.enter="ignoreEnter">
      <TextField
        v-if="asked === 'label'"
        :model-value="weight"
        name="weight"
        :label="$t('consoleLabels.weight')"
        inputmode="numeric"
        @update:model-value="typedWeight = $event"
      />
      <TrackingInputs v-else-if="!isPickup" v-model="typed" />
      <QuantityPicker
        v-if="unitCount(lines) > 1"
        v-model="quantities"
        :lines="lines"
        :legend="$t('consoleAfterSale.parcels.items')"
      />
      <p v-if="isPartial" class="text-sm text-muted">{{ $t('consoleAfterSale.parcels.rest') }}</p>
      <OriginSelect :order-ids="[order.id]" :items="chosen" @change="locationId = $event" />
      <LabelPrice
        v-if="asked === 'label'"
        v-model="serviceId"
        :parcel="{ orderId: order.id, weightGrams: readWeightGrams(weight), items: chosen }"
        :location-id="locationId"
      />
    </div>
  </FormDialog>
</template>
