<script setup lang="ts">
import { computed } from 'vue'
import type { ConsoleItem, ConsoleOrder } from '../orders/useOrders'

/** What became of a line's units. Renders nothing for a line that is untouched. */
const props = defineProps<{ item: ConsoleItem; refunds: ConsoleOrder['refunds'] }>()

/** The line's units that edits took out. The API counts them as refunded, even if no money moved. */
const editedOut = (kind: 'removed' | 'exchanged') =>
  props.refunds
    .filter(({ editId, returnId, status }) => editId && status !== 'FAILED' && (returnId ? 'exchanged' : 'removed') === kind)
    .flatMap(({ items }) => items.filter(({ itemId }) => itemId === props.item.id))
    .reduce((sum, { quantity }) => sum + quantity, 0)

const counts = computed(() => {
  const { item } = props
  const [removed, exchanged] = [editedOut('removed'), editedOut('exchanged')]
  return Object.entries({
    added: item.editId ? item.quantity : 0,
    shipped: item.shippedQuantity,
    unshipped: item.unshippedQuantity < item.quantity ? item.unshippedQuantity : 0,
    removed,
    cancelled: item.cancelledQuantity - removed,
    returned: item.returnedQuantity,
    exchanged,
    refunded: item.refundedQuantity - removed - exchanged,
    refundFailed: item.refundFailedQuantity,
  }).filter(([, n]) => n > 0)
})
</script>

<template>
  <ul v-if="counts.length > 0" class="mt-0.5 flex flex-wrap gap-x-3 text-xs text-muted">
    <li v-for="[name, n] in counts" :key="name" :class="{ 'font-medium text-error': name === 'refundFailed' }">
      {{ $t(`consoleAfterSale.units.${name}`, { n }) }}
    </li>
  </ul>
</template>
