<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { lineName } from '@/orders/lineName'
import { sumOf } from '@/ui/money'
import SelectField from '@/ui/SelectField.vue'
import { isPaidDirectly } from '../orders/outcomes'
import type { ConsoleOrder } from '../orders/useOrders'
import ActionForm from '../parts/dialogs/ActionForm.vue'
import { readPositiveMoney } from '../parts/forms/numbers'
import { RefundOrderItemsMutation } from './documents'
import DestinationSelect from './DestinationSelect.vue'
import type { Destination } from './payout'
import PayoutNote from './PayoutNote.vue'
import { reducibleItems } from './refundKinds'

/** Refunds part of one line's price, while the customer keeps its units. */
const props = defineProps<{ order: ConsoleOrder }>()
const action = useAction(RefundOrderItemsMutation)

const items = reducibleItems(props.order)
const options = items.map((item) => ({ value: item.id, text: lineName(item, props.order.items, items) }))
const { currencyCode } = props.order.total

const itemId = ref(options[0]?.value ?? '')
const typed = ref('')
const destination = ref<Destination>('')
const reason = ref('')
const amount = computed(() => readPositiveMoney(typed.value, currencyCode))
const unpaid = computed(() => ({
  currencyCode,
  amount: sumOf([props.order.balanceDue.amount, props.order.amountHeld?.amount ?? '0']),
}))

function confirm() {
  if (!amount.value) return
  return action.run({
    orderId: props.order.id,
    items: [],
    amounts: [{ itemId: itemId.value, amount: amount.value }],
    reason: reason.value.trim() || null,
    destination: destination.value || null,
    recordLater: isPaidDirectly(props.order),
  })
}
</script>

<template>
  <ActionForm
    destructive
    :confirm="$t('consoleOrders.refund.action')"
    :success="$t('consoleAfterSale.refund.done')"
    :disabled="!amount"
    :action="action"
    :submit="confirm"
  >
    <p class="text-sm text-toned">{{ $t('consoleAfterSale.amount.text') }}</p>
    <SelectField v-model="itemId" :label="$t('consoleAfterSale.amount.item')" :options="options" />
    <UFormField
      :label="$t('consoleOrders.refund.amount', { currency: currencyCode })"
      required
      :error="typed && !amount ? $t('consoleAfterSale.amount.invalid') : undefined"
    >
      <UInput v-model="typed" inputmode="decimal" class="w-40" autocomplete="off" />
    </UFormField>
    <DestinationSelect v-model="destination" :order="order" />
    <UFormField :label="$t('consoleOrders.reason')" :hint="$t('consoleOrders.optional')">
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
    <PayoutNote v-if="amount" :order="order" :amount="amount" :offset="unpaid" :destination="destination" />
  </ActionForm>
</template>
