<script setup lang="ts">
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'

/** The available quantity; null if it is not tracked. `inStock` with a quantity of 0 means that it is still being sold. */
defineProps<{ quantity: number | null; inStock: boolean; backordered?: number; threshold: number | null }>()
const { number } = useFormat()
const { shop } = useShop()
</script>

<template>
  <span v-if="quantity === null" class="text-muted">{{ $t('consoleProducts.stock.untracked') }}</span>
  <span v-else-if="backordered" class="font-medium text-warning">
    {{ $t('consoleProducts.stock.backordered', { n: number(backordered) }) }}
  </span>
  <span v-else-if="quantity === 0 && !inStock" class="font-medium text-error">
    {{ $t('consoleProducts.stock.out') }}
  </span>
  <span v-else-if="quantity <= (threshold ?? shop.lowStockThreshold)" class="font-medium text-warning">
    {{ $t('consoleProducts.stock.low', { n: quantity }) }}
  </span>
  <span v-else>{{ $t('consoleProducts.stock.available', { n: number(quantity) }) }}</span>
</template>
