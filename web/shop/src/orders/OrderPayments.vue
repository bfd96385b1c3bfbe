<script setup lang="ts">
import { isPaymentMethod } from '@/checkout/paymentMethods'
import { useFormat } from '@/ui/useFormat'
import type { OrderProgress } from './progress'

/**
 * An order's payments and refunds; null while they are unavailable. `except` has the ids of refunds that are listed
 * elsewhere.
 */
const props = defineProps<{ payments: OrderProgress['payments']; except?: readonly string[] }>()
const { money, date } = useFormat()

/** Once everything is refunded, failed attempts no longer concern the shopper. */
const refundsOf = ({ status, refunds }: NonNullable<OrderProgress['payments']>[number]) =>
  refunds.filter((refund) => !props.except?.includes(refund.id) && (status !== 'REFUNDED' || refund.status !== 'FAILED'))
</script>

<template>
  <p v-if="!payments" class="text-muted">{{ $t('orders.paymentUnknown') }}</p>
  <div v-else>
    <div v-for="payment in payments" :key="payment.id">
      <p>{{ isPaymentMethod(payment.method) ? $t(`checkout.methods.${payment.method}.name`) : payment.method }}</p>
      <p class="text-muted">{{ $t(`orders.payment.${payment.status}`, { amount: money(payment.amount) }) }}</p>
      <ul v-if="refundsOf(payment).length > 0" class="mt-2 space-y-1">
        <li v-for="refund in refundsOf(payment)" :key="refund.id" class="flex gap-2">
          <UIcon name="i-lucide-undo-2" class="mt-1 size-4 shrink-0 text-muted" />
          <span>
            {{ $t(`orders.refund.${refund.status}`, { amount: money(refund.amount), date: date(refund.createdAt) }) }}
          </span>
        </li>
      </ul>
    </div>
  </div>
</template>
