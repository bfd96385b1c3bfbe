<script setup lang="ts">
import ProductCard from './ProductCard.vue'
import type { ProductSummary } from './useCatalog'

/** A grid of product cards, with skeletons while `waiting`. The first `eager` images load at once. */
withDefaults(defineProps<{ products: readonly ProductSummary[]; waiting?: boolean; eager?: number }>(), { eager: 0 })

const SKELETONS = 12
</script>

<template>
  <ul class="product-grid grid grid-cols-2 gap-x-4 gap-y-10 sm:gap-x-6 lg:grid-cols-3 xl:grid-cols-4">
    <li v-for="index in waiting && products.length === 0 ? SKELETONS : 0" :key="index" aria-hidden="true">
      <div class="aspect-square skeleton" />
      <div class="mt-3 h-5 w-2/3 skeleton" />
      <div class="mt-2 h-4 w-1/3 skeleton" />
    </li>
    <li v-for="(product, index) in products" :key="product.id">
      <ProductCard :product="product" :eager="index < eager" />
    </li>
  </ul>
</template>
