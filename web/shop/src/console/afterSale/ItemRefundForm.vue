<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FaultNotice from '@/ui/FaultNotice.vue'
import { isToPack } from '../orders/bulk/packing'
import { isPaidDirectly } from '../orders/outcomes'
import type { ConsoleItem, ConsoleOrder } from '../orders/useOrders'
import { combined } from '../parts/data/progress'
import ActionForm from '../parts/dialogs/ActionForm.vue'
import { CancelOrderItemsMutation, RefundOrderItemsMutation } from './documents'
import DestinationSelect from './DestinationSelect.vue'
import LocationSelect from './LocationSelect.vue'
import { lastOrigin } from './origins'
import type { Destination } from './payout'
import { chosenItems, linesOf } from './quantities'
import type { Typed } from './quantities'
import QuantityPicker from './QuantityPicker.vue'
import { cancellableScope, hasShippingCost, takesAllGoods } from './refundKinds'
import RefundSummary from './RefundSummary.vue'
import UncollectedNotice from './UncollectedNotice.vue'
import { useRefundPreview } from './useRefundPreview'

/** Refunds units and shipping at the amount that its preview shows. Unshipped units are cancelled. */
const props = defineProps<{ order: ConsoleOrder }>()

// Fixed while the dialog is open, so that a retry after a lost response is the same request.
const items: readonly ConsoleItem[] = props.order.items
const lines = linesOf(
  items,
  (item) => item.refundableQuantity,
  (item) => item.refundFailedQuantity,
)
const hasSplitLine = items.some((item) => item.shippedQuantity > 0 && item.unshippedQuantity > 0)
const hasShipping = hasShippingCost(props.order)

const typed = ref<Typed>({})
const onlyShipped = ref(false)
const destination = ref<Destination>('')
const reason = ref('')
const chosen = computed(() => chosenItems(lines, typed.value))
const scope = computed(() => (onlyShipped.value ? null : cancellableScope(items, chosen.value ?? [])))

/** A checkbox that follows `suggestion` until it is clicked. */
function suggested(suggestion: () => boolean) {
  const choice = ref<boolean>()
  return computed({ get: () => choice.value ?? suggestion(), set: (isOn) => (choice.value = isOn) })
}
// Units that never left are still on the shelf.
const restock = suggested(() => scope.value !== null || items.every((item) => item.shippedQuantity === 0))
const refundShipping = suggested(
  () => hasShipping && (scope.value === 'order' || takesAllGoods(props.order, chosen.value ?? [])),
)

/** Cancelling a whole order always refunds its shipping, and to its payments. */
const isCancelling = computed(() =>
  scope.value === 'order' ? refundShipping.value === hasShipping && !destination.value : scope.value !== null,
)

const locationId = ref(lastOrigin(props.order.fulfillments))
/** Only shipped units come back to a location. */
const comesBack = computed(
  () =>
    restock.value &&
    scope.value === null &&
    items.some((item) => item.shippedQuantity > 0 && chosen.value?.some(({ itemId }) => itemId === item.id)),
)
/** A refund takes unshipped units first. */
const writesOff = computed(
  () =>
    !restock.value &&
    !onlyShipped.value &&
    items.some((item) => isToPack(item) && chosen.value?.some(({ itemId }) => itemId === item.id)),
)

const selection = computed(() => {
  if (!chosen.value || (chosen.value.length === 0 && !refundShipping.value)) return null
  return { orderId: props.order.id, items: chosen.value, restock: restock.value, refundShipping: refundShipping.value }
})
const { preview, errors, fault, loading, reload } = useRefundPreview(
  () => selection.value && { ...selection.value, onlyShipped: onlyShipped.value, cancel: isCancelling.value },
)

const refund = useAction(RefundOrderItemsMutation)
const cancel = useAction(CancelOrderItemsMutation)
const action = computed(() => (isCancelling.value ? cancel : refund))
const { pending } = combined(refund, cancel)

async function confirm() {
  if (!selection.value || !preview.value) return
  const { amount, currencyCode } = preview.value.amount
  const payout = { recordLater: isPaidDirectly(props.order), destination: destination.value || null }
  const input = {
    ...selection.value,
    reason: reason.value.trim() || null,
    expectedAmount: { amount, currencyCode },
    ...payout,
  }
  const payload = await (isCancelling.value
    ? cancel.run(input)
    : refund.run({
        ...input,
        onlyShipped: onlyShipped.value,
        locationId: (comesBack.value && locationId.value) || null,
      }))
  if (action.value.userErrors.value.length > 0) void reload()
  return payload
}
</script>

<template>
  <ActionForm
    destructive
    :confirm="$t('consoleOrders.refund.action')"
    :success="$t(`consoleAfterSale.refund.${isCancelling ? 'cancelled' : 'done'}`)"
    :disabled="!preview"
    :errors="errors.length > 0 ? errors : undefined"
    :action="{ ...action, pending }"
    :submit="confirm"
  >
    <QuantityPicker v-if="lines.length > 0" v-model="typed" :lines="lines" :legend="$t('consoleOrders.items')" />
    <div class="space-y-3">
      <UCheckbox
        v-if="hasSplitLine"
        v-model="onlyShipped"
        :label="$t('consoleAfterSale.onlyShipped')"
        :description="$t('consoleAfterSale.onlyShippedText')"
      />
      <UCheckbox v-if="lines.length > 0" v-model="restock" :label="$t('consoleAfterSale.restock')" />
      <p v-if="writesOff" role="status" class="text-sm text-warning">{{ $t('consoleAfterSale.writesOff') }}</p>
      <LocationSelect v-if="comesBack" v-model="locationId" :label="$t('consoleAfterSale.restockAt')" />
      <UCheckbox v-if="hasShipping" v-model="refundShipping" :label="$t('consoleAfterSale.refundShipping')" />
    </div>
    <DestinationSelect v-model="destination" :order="order" />
    <UFormField :label="$t('consoleOrders.reason')" :hint="$t('consoleOrders.optional')">
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
    <UncollectedNotice v-if="chosen && !scope" :order="order" :items="chosen" />
    <FaultNotice v-if="fault" :fault="fault" @retry="reload" />
    <RefundSummary
      v-else-if="errors.length === 0"
      :preview="preview"
      :loading="loading"
      :order="order"
      :destination="destination"
    />
  </ActionForm>
</template>
