<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/ui/useFormat'
import { hasBalance } from '../orders/outcomes'
import type { ConsoleOrder } from '../orders/useOrders'

/** Warns before shipped `items` are returned or refunded while their parcel's money may not have been collected. */
const props = defineProps<{ order: ConsoleOrder; items: readonly { itemId: string }[] }>()
const { money } = useFormat()

const isChosen = ({ itemId }: { itemId: string }) => props.items.some((item) => item.itemId === itemId)
const parcels = computed(() => {
  // A delivered order's parcels cannot be cancelled.
  const open = hasBalance(props.order) && props.order.status !== 'DELIVERED' ? props.order.fulfillments : []
  return open.flatMap(({ number, amountToCollect, items }) =>
    amountToCollect && items.some(isChosen) ? [{ number, amountToCollect }] : [],
  )
})
</script>

<template>
  <p
    v-for="{ number, amountToCollect } in parcels"
    :key="number"
    role="alert"
    class="border-l-2 border-warning pl-3 text-sm text-highlighted"
  >
    {{ $t('consoleAfterSale.parcels.uncollected', { n: number, amount: money(amountToCollect) }) }}
  </p>
</template>
