<script setup lang="ts">
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'

/**
 * The available quantity; null if it is not tracked. `inStock` says whether it can be bought: a backorder can without
 * units, and units below the minimum order quantity cannot.
 */
defineProps<{ quantity: number | null; inStock: boolean; backordered?: number; threshold: number | null }>()
const { number } = useFormat()
const { shop } = useShop()
</script>

<template>
  <span v-if="quantity === null" class="text-muted">{{ $t('consoleProducts.stock.untracked') }}</span>
  <span v-else-if="backordered" class="font-medium text-warning">
    {{ $t('consoleProducts.stock.backordered', { n: number(backordered) }) }}
  </span>
  <span v-else-if="!inStock" class="font-medium whitespace-normal text-error">
    {{ $t(quantity > 0 ? 'consoleProducts.stock.tooFew' : 'consoleProducts.stock.out', { n: number(quantity) }) }}
  </span>
  <span v-else-if="quantity <= (threshold ?? shop.lowStockThreshold)" class="font-medium text-warning">
    {{ $t('consoleProducts.stock.low', { n: quantity }) }}
  </span>
  <span v-else>{{ $t('consoleProducts.stock.available', { n: number(quantity) }) }}</span>
</template>
