<script setup lang="ts">
import ProductImage from '@/ui/ProductImage.vue'
import type { ProductSummary } from './useCatalog'

/** The first screen: what we think, and three pictures that show it. */
defineProps<{
  products: readonly ProductSummary[]
  /** Upright bottles can be cut at the sides; other products are shown whole. */
  cropped: boolean
  waiting: boolean
}>()

/** Where each picture stands in the composition, and how it is cut. */
const PLACES = [
  'col-span-4 row-span-2 aspect-[4/5] md:aspect-auto',
  'col-span-2 md:aspect-square',
  'col-span-2 md:aspect-square',
] as const
</script>

<template>
  <section class="page grid items-stretch gap-x-12 gap-y-10 pt-10 pb-16 md:grid-cols-12 md:pt-16 md:pb-24">
    <div class="flex flex-col justify-between gap-10 md:col-span-6">
      <h1 class="text-display font-semibold text-highlighted">{{ $t('catalog.home.title') }}</h1>
      <div>
        <p class="max-w-[36ch] text-lg text-toned">{{ $t('catalog.home.lead') }}</p>
        <UButton :to="{ name: 'products' }" size="xl" class="mt-7" trailing-icon="i-lucide-arrow-right">
          {{ $t('catalog.home.browse') }}
        </UButton>
      </div>
    </div>
    <div v-if="waiting || products.length > 0" class="grid grid-cols-6 grid-rows-2 gap-3 md:col-span-6 md:gap-4" aria-hidden="true">
      <div v-for="(place, index) in PLACES" :key="place" class="relative rounded-md bg-elevated" :class="place">
        <ProductImage
          v-if="products[index]"
          :src="products[index].imageUrl"
          eager
          size="large"
          class="absolute size-full rounded-md"
          :class="{ 'object-cover!': cropped }"
        />
      </div>
    </div>
  </section>
</template>
