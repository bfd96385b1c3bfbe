<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FaultNotice from '@/ui/FaultNotice.vue'
import DestinationSelect from '../afterSale/DestinationSelect.vue'
import type { Destination } from '../afterSale/payout'
import { hasShippingCost } from '../afterSale/refundKinds'
import RefundSummary from '../afterSale/RefundSummary.vue'
import { useRefundPreview } from '../afterSale/useRefundPreview'
import { isPaidDirectly, lacksEmail } from '../orders/outcomes'
import type { ConsoleOrder } from '../orders/useOrders'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { RefundReturnMutation } from './documents'
import { wantedNames, withdrawsAll } from './steps'
import type { ConsoleReturn } from './steps'

/** Refunds the received units of a return, at the amount that its preview shows. */
const props = defineProps<{ order: ConsoleOrder; request: ConsoleReturn }>()
const action = useAction(RefundReturnMutation)

const destination = ref<Destination>('')
// A withdrawal from the whole order includes its standard delivery: Directive 2011/83/EU, Article 13.
const isWholeWithdrawal = withdrawsAll(props.order, props.request)
const refundShipping = ref(isWholeWithdrawal && hasShippingCost(props.order))
const notifyCustomer = ref(true)
const { preview, errors, fault, loading, reload } = useRefundPreview(() => ({
  orderId: props.order.id,
  returnId: props.request.id,
  items: [],
  refundShipping: refundShipping.value,
}))

async function confirm() {
  if (!preview.value) return
  const { amount, currencyCode } = preview.value.amount
  const payload = await action.run({
    id: props.request.id,
    refundShipping: refundShipping.value,
    expectedAmount: { amount, currencyCode },
    destination: destination.value || null,
    recordLater: isPaidDirectly(props.order),
    notifyCustomer: notifyCustomer.value,
  })
  if (action.userErrors.value.length > 0) void reload()
  return payload
}
</script>

<template>
  <FormDialog
    destructive
    :title="$t('consoleReturns.refund.title', { number: request.number })"
    :text="$t('consoleReturns.refund.text')"
    :confirm="$t('consoleReturns.refund.action')"
    :success="$t('consoleReturns.refund.done')"
    :disabled="!preview"
    :errors="errors.length > 0 ? errors : undefined"
    :action="action"
    :submit="confirm"
  >
    <p v-if="wantedNames(request)" class="rounded bg-muted p-3 text-sm font-medium">
      {{ $t('consoleReturns.refund.wanted', { name: wantedNames(request) }) }}
    </p>
    <UCheckbox
      v-if="hasShippingCost(order)"
      v-model="refundShipping"
      :label="$t('consoleAfterSale.refundShipping')"
      :description="isWholeWithdrawal ? $t('consoleReturns.refund.withdrawnShipping') : undefined"
    />
    <DestinationSelect v-model="destination" :order="order" />
    <FaultNotice v-if="fault" :fault="fault" @retry="reload" />
    <RefundSummary
      v-else-if="errors.length === 0"
      :preview="preview"
      :loading="loading"
      :order="order"
      :destination="destination"
    />
    <UCheckbox v-if="!lacksEmail(order)" v-model="notifyCustomer" :label="$t('consoleEdits.notify')" />
  </FormDialog>
</template>
