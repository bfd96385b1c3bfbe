<script setup lang="ts">
import { useFormat } from '@/ui/useFormat'
import { amountOf, isReleased } from './holds'
import type { OrderProgress } from './progress'
import { usePaymentName } from './usePaymentName'

type Payment = NonNullable<OrderProgress['payments']>[number]

/** An order's payments, each with what went back to it; null while they are unavailable. */
const props = defineProps<{
  payments: OrderProgress['payments']
  orderRefunds?: readonly { id: string; byItem: boolean }[]
}>()
const { money, date } = useFormat()
const nameOf = usePaymentName()

const statusOf = (payment: Payment) =>
  payment.processing ? 'processing' : isReleased(payment) ? 'FAILED' : payment.status

/** Refunds by line have a section of their own, which is enough if there is only one payment. */
const isListed = (id: string) =>
  props.payments?.length === 1 && props.orderRefunds?.some((refund) => refund.id === id && refund.byItem)

/** Once everything is refunded, failed attempts no longer concern the shopper. */
const refundsOf = ({ status, refunds }: Payment) =>
  refunds.filter((refund) => !isListed(refund.id) && (status !== 'REFUNDED' || refund.status !== 'FAILED'))
</script>

<template>
  <p v-if="!payments" class="text-muted">{{ $t('orders.paymentUnknown') }}</p>
  <div v-else class="space-y-4">
    <div v-for="payment in payments" :key="payment.id">
      <p>{{ nameOf(payment) }}</p>
      <p class="text-muted">
        {{ $t(`orders.payment.${statusOf(payment)}`, { amount: money(amountOf(payment)) }) }}
      </p>
      <ul v-if="refundsOf(payment).length > 0" class="mt-2 space-y-1">
        <li v-for="refund in refundsOf(payment)" :key="refund.id" class="flex gap-2">
          <UIcon name="i-lucide-undo-2" class="mt-1 size-4 shrink-0 text-muted" />
          <span>
            {{ $t(`orders.refund.${refund.status}`, { amount: money(refund.amount), date: date(refund.createdAt) }) }}
            <span v-if="refund.storeCredit" class="block text-sm text-muted">
              {{ $t('orders.refunds.storeCredit') }}
            </span>
            <span v-if="refund.overpayment" class="block text-sm text-muted">
              {{ $t('orders.refunds.overpayment') }}
            </span>
          </span>
        </li>
      </ul>
    </div>
  </div>
</template>
