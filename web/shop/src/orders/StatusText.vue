<script setup lang="ts">
import { computed } from 'vue'
import { afterSaleState, isDigital, isForward, isMoving, partialState } from './progress'
import type { Bought, OrderStatus, Shippable } from './progress'

/** An order's status as a word, with a decorative dot. */
const props = defineProps<{
  order: Shippable & Bought & { status: OrderStatus; awaitingPayment: boolean; paymentProcessing?: boolean }
}>()

const key = computed(() => {
  const { status, awaitingPayment, shippingMethod } = props.order
  if (props.order.paymentProcessing && isForward(status)) return 'orders.outcome.processing.title'
  if (awaitingPayment) return 'orders.outcome.awaitingPayment.title'
  const afterSale = afterSaleState(props.order)
  if (afterSale) return `orders.outcome.${afterSale}.title`
  if (isDigital(props.order) && status === 'DELIVERED') return 'orders.status.complete'
  const partial = partialState(props.order)
  if (partial) return `orders.step.${partial}`
  if (shippingMethod?.pickup && status === 'SHIPPED') return 'orders.step.readyForPickup'
  return shippingMethod?.pickup && status === 'DELIVERED' ? 'orders.step.pickedUp' : `orders.status.${status}`
})

const dot = computed(() => {
  const { status } = props.order
  if (isMoving(status)) return 'bg-warning'
  return status === 'COMPENSATED' || status === 'CANCELLED' ? 'bg-(--ui-text-dimmed)' : 'bg-primary'
})
</script>

<template>
  <span class="inline-flex items-baseline gap-2 whitespace-nowrap">
    <span class="size-2 self-center rounded-full" :class="dot" aria-hidden="true" />
    {{ $t(key) }}
  </span>
</template>
