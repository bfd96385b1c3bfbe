<script setup lang="ts">
import { computed } from 'vue'
import { isMoving } from './progress'
import type { OrderStatus } from './progress'

/** Where an order stands, in a word. The dot only repeats it. */
const props = defineProps<{ status: OrderStatus; awaitingPayment?: boolean; pickup?: boolean }>()

const key = computed(() => {
  if (props.awaitingPayment) return 'orders.outcome.awaitingPayment.title'
  if (props.pickup && props.status === 'SHIPPED') return 'orders.step.readyForPickup'
  return props.pickup && props.status === 'DELIVERED' ? 'orders.step.pickedUp' : `orders.status.${props.status}`
})

const dot = computed(() => {
  if (isMoving(props.status)) return 'bg-warning'
  return props.status === 'COMPENSATED' || props.status === 'CANCELLED' ? 'bg-(--ui-text-dimmed)' : 'bg-primary'
})
</script>

<template>
  <span class="inline-flex items-baseline gap-2 whitespace-nowrap">
    <span class="size-2 self-center rounded-full" :class="dot" aria-hidden="true" />
    {{ $t(key) }}
  </span>
</template>
