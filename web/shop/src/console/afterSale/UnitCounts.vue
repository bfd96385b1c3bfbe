<script setup lang="ts">
import { computed } from 'vue'
import type { ConsoleItem } from '../orders/useOrders'

/** The state of a current or removed line's units. Unshipped units are counted once a parcel has left. */
const props = defineProps<{ item: ConsoleItem & { isRemoved: boolean }; fulfillmentStatus: string }>()

const counts = computed(() => {
  const { isRemoved, quantity, shippedQuantity, unshippedQuantity, refundFailedQuantity } = props.item
  const shipped = Math.min(shippedQuantity, quantity - unshippedQuantity)
  const unshipped = props.fulfillmentStatus === 'PARTIALLY_FULFILLED' ? unshippedQuantity : 0
  const ofParcels: Record<string, number> = props.item.requiresShipping ? { shipped, unshipped } : {}
  const states = isRemoved ? { removed: quantity } : ofParcels
  return Object.entries({ ...states, refundFailed: refundFailedQuantity }).filter(([, n]) => n > 0)
})
</script>

<template>
  <ul v-if="counts.length > 0" class="mt-0.5 flex flex-wrap gap-x-3 text-xs text-muted">
    <li v-for="[name, n] in counts" :key="name" :class="{ 'font-medium text-error': name === 'refundFailed' }">
      {{ $t(`consoleAfterSale.units.${name}`, { n }) }}
    </li>
  </ul>
</template>
