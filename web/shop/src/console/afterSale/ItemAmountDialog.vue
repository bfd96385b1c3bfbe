<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { isZero } from '@/ui/money'
import SelectField from '@/ui/SelectField.vue'
import { useFormat } from '@/ui/useFormat'
import { isPaidByTransfer } from '../orders/outcomes'
import type { ConsoleItem, ConsoleOrder } from '../orders/useOrders'
import ActionDialog from '../parts/ActionDialog.vue'
import { readMoney } from '../parts/numbers'
import { RefundOrderItemsMutation } from './documents'
import { useFinish } from './useFinish'

/** Refunds part of one line's price, while the customer keeps its units. */
const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: []; close: [] }>()
const finish = useFinish(emit)
const { money } = useFormat()
const { run, pending, userErrors, fault } = useAction(RefundOrderItemsMutation)

const items: readonly ConsoleItem[] = props.order.items
const options = items.filter((item) => item.refundedQuantity < item.quantity).map(({ id, name }) => ({ value: id, text: name }))
const { currencyCode } = props.order.total

const itemId = ref(options[0]?.value ?? '')
const typed = ref('')
const reason = ref('')
const amount = computed(() => {
  const read = readMoney(typed.value, currencyCode)
  return read && !isZero(read.amount) ? read : null
})

async function confirm() {
  if (!amount.value) return
  const payload = await run({
    orderId: props.order.id,
    items: [],
    amounts: [{ itemId: itemId.value, amount: amount.value }],
    reason: reason.value.trim() || null,
    recordLater: isPaidByTransfer(props.order),
  })
  finish(payload, 'consoleAfterSale.refund.done')
}
</script>

<template>
  <ActionDialog
    open
    destructive
    :title="$t('consoleAfterSale.amount.action')"
    :text="$t('consoleAfterSale.amount.text')"
    :confirm="$t('consoleOrders.refund.action')"
    :disabled="!amount"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <SelectField v-model="itemId" :label="$t('consoleAfterSale.amount.item')" :options="options" />
    <UFormField
      :label="$t('consoleOrders.refund.amount', { currency: currencyCode })"
      required
      :error="typed && !amount ? $t('consoleAfterSale.amount.invalid') : undefined"
    >
      <UInput v-model="typed" inputmode="decimal" class="w-40" autocomplete="off" />
    </UFormField>
    <UFormField :label="$t('consoleOrders.reason')" :hint="$t('consoleOrders.optional')">
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
    <p v-if="amount && isPaidByTransfer(order)" class="border-l-2 border-warning pl-3 text-sm">
      {{ $t('consoleAfterSale.preview.manual', { amount: money(amount) }) }}
    </p>
  </ActionDialog>
</template>
