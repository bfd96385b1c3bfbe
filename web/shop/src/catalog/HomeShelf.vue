<script setup lang="ts">
import ProductCard from './ProductCard.vue'
import type { ProductSummary } from './useCatalog'

/** A titled row of related products. */
defineProps<{ title: string; text: string; products: readonly ProductSummary[]; mirrored?: boolean }>()
</script>

<template>
  <section class="page grid gap-x-10 gap-y-8 pb-20 md:grid-cols-12 md:pb-28" :class="{ 'pt-20 md:pt-28': mirrored }">
    <div class="md:col-span-4" :class="{ 'md:order-last': mirrored }">
      <h2 class="text-title font-semibold text-highlighted">{{ title }}</h2>
      <p class="mt-4 max-w-[32ch] text-lg text-muted">{{ text }}</p>
    </div>
    <ul class="grid grid-cols-2 gap-x-4 gap-y-10 sm:gap-x-6 md:col-span-8 md:grid-cols-3">
      <li v-for="product in products" :key="product.id" class="max-md:nth-3:hidden">
        <ProductCard :product="product" />
      </li>
    </ul>
  </section>
</template>
