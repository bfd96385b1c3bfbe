<script setup lang="ts">
import { computed } from 'vue'
import LaterPart from '@/ui/LaterPart.vue'
import ProductCard from './ProductCard.vue'
import { SEEN } from './screen'
import type { ProductSummary } from './useCatalog'

/** A grid of product cards, with skeletons while `waiting`. */
const props = withDefaults(defineProps<{ products: readonly ProductSummary[]; waiting?: boolean; eager?: number }>(), {
  eager: 0,
})

/** Off-screen cards render afterwards, in batches of this size. */
const PART = 6

const first = computed(() => props.products.slice(0, SEEN))
const later = computed(() => {
  const parts = Math.ceil((props.products.length - SEEN) / PART)
  return Array.from({ length: Math.max(parts, 0) }, (_, part) =>
    props.products.slice(SEEN + part * PART).slice(0, PART),
  )
})
</script>

<template>
  <ul class="product-grid grid grid-cols-2 gap-x-4 gap-y-10 sm:gap-x-6 lg:grid-cols-3 xl:grid-cols-4">
    <template v-if="waiting && products.length === 0">
      <li v-for="index in SEEN" :key="index" aria-hidden="true">
        <div class="aspect-square skeleton" />
        <div class="mt-3 h-5 w-2/3 skeleton" />
        <div class="mt-2 h-4 w-1/3 skeleton" />
      </li>
    </template>
    <li v-for="(product, index) in first" :key="product.id">
      <ProductCard :product="product" :eager="index < eager" />
    </li>
    <LaterPart v-for="(part, index) in later" :key="index">
      <li v-for="product in part" :key="product.id"><ProductCard :product="product" /></li>
    </LaterPart>
  </ul>
</template>
