<script setup lang="ts">
import { computed } from 'vue'
import { isZero, remaining } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import type { Money } from '@/ui/useFormat'
import { isPaidDirectly } from '../orders/outcomes'
import type { ConsoleOrder } from '../orders/useOrders'
import { refundablePayments } from './payout'
import type { Destination } from './payout'

/** Says what becomes of a refund, unless a provider pays all of it. Up to `offset` is deducted from the balance due. */
const props = defineProps<{ order: ConsoleOrder; amount: Money; offset?: Money; destination: Destination }>()
const { money } = useFormat()

const payout = computed(() => ({
  ...props.amount,
  amount: remaining(props.amount.amount, props.offset?.amount ?? '0'),
}))
const deducted = computed(() => ({ ...props.amount, amount: remaining(props.amount.amount, payout.value.amount) }))

const note = computed(() => {
  if (isZero(payout.value.amount)) return null
  if (props.destination === 'STORE_CREDIT') return 'storeCredit'
  if (!isPaidDirectly(props.order)) return null
  const payments = refundablePayments(props.order)
  if (payments.every(({ manual }) => manual)) return 'manual'
  return payments.some(({ manual }) => manual) ? 'partlyManual' : null
})
</script>

<template>
  <p v-if="!isZero(deducted.amount)" class="text-sm">
    {{ $t('consoleAfterSale.preview.offset', { amount: money(deducted) }) }}
  </p>
  <p v-if="note" class="border-l-2 border-warning pl-3 text-sm font-medium text-highlighted">
    {{ $t(`consoleAfterSale.preview.${note}`, { amount: money(payout) }) }}
  </p>
</template>
