<script setup lang="ts">
import MoneyText from '@/ui/MoneyText.vue'
import SalePrice from './SalePrice.vue'
import type { ProductSummary } from './useCatalog'

/** The price of a product in a list: a range if its variants differ. */
defineProps<{ product: ProductSummary }>()
</script>

<template>
  <span v-if="product.group && product.group.minPrice.amount !== product.group.maxPrice.amount">
    <MoneyText :value="product.group.minPrice" /> – <MoneyText :value="product.group.maxPrice" />
  </span>
  <SalePrice v-else :price="product.price" :compare-at-price="product.compareAtPrice" />
</template>
