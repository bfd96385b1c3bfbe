<script setup lang="ts">
import { computed } from 'vue'
import { isZero, remaining, sumOf } from '@/ui/money'
import MoneyText from '@/ui/MoneyText.vue'
import { hasBalance, isSold } from './outcomes'
import type { ConsoleOrder } from './useOrders'

/** Leads from an order's total to its balance. Renders nothing for an unedited order that one payment covers. */
const props = defineProps<{ order: ConsoleOrder }>()

const isShown = computed(() => {
  const { status, awaitingPayment, edits, payments, refunds } = props.order
  if (awaitingPayment) return payments?.some(({ captured }) => !isZero(captured.amount))
  const hasOffset = refunds.some(({ offset }) => !isZero(offset.amount))
  return isSold(status) && (hasBalance(props.order) || hasOffset || edits.length > 0 || (payments?.length ?? 0) > 1)
})

const rows = computed(() => {
  const { total, currentTotal, balanceDue, payments } = props.order
  const removed = remaining(total.amount, currentTotal.amount)
  const refunds = payments?.flatMap((payment) => payment.refunds).filter(({ status }) => status !== 'FAILED') ?? []
  return [
    ...(isZero(removed) ? [] : [{ name: 'removed', amount: `-${removed}` }, { name: 'currentTotal', amount: currentTotal.amount }]),
    ...(payments ? [{ name: 'paid', amount: sumOf(payments.map(({ captured }) => captured.amount)) }] : []),
    ...(refunds.length > 0 ? [{ name: 'refunds', amount: `-${sumOf(refunds.map(({ amount }) => amount.amount))}` }] : []),
    { name: 'due', amount: balanceDue.amount },
  ]
})
</script>

<template>
  <dl v-if="isShown" class="figures mt-3 space-y-2 border-t border-default pt-3 text-sm text-muted">
    <div
      v-for="{ name, amount } in rows"
      :key="name"
      class="flex justify-between gap-4"
      :class="{ 'text-base font-semibold text-highlighted': name === 'currentTotal' || name === 'due' }"
    >
      <dt>{{ $t(`consoleOrders.balance.rows.${name}`) }}</dt>
      <dd><MoneyText :value="{ amount, currencyCode: order.total.currencyCode }" /></dd>
    </div>
  </dl>
</template>
