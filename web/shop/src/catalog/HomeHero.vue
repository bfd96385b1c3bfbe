<script setup lang="ts">
import { computed } from 'vue'
import { useShop } from '@/shop/useShop'
import ProductImage from '@/ui/ProductImage.vue'
import type { ProductSummary } from './useCatalog'
import { useCatalogLanguage } from './useCatalogLanguage'

/** The first screen: the headline, with the home page's image or else with product images. */
const props = defineProps<{
  products: readonly ProductSummary[]
  /** Upright bottles can be cut at the sides; other products are shown whole. */
  cropped: boolean
  waiting: boolean
  /** The shop has no products yet. */
  empty: boolean
}>()
const { shop } = useShop()
const catalogLanguage = useCatalogLanguage()

const home = computed(() => shop.value.home)
/** Fewer than three product images would leave gaps in the composition. */
const singleImage = computed(() => home.value.imageUrl ?? (props.products.length < 3 ? props.products[0]?.imageUrl : null))

/** The position and crop of each image. */
const PLACES = [
  'col-span-4 row-span-2 aspect-[4/5] md:aspect-auto',
  'col-span-2 md:aspect-square',
  'col-span-2 md:aspect-square',
] as const
</script>

<template>
  <section class="page grid items-stretch gap-x-12 gap-y-10 pt-10 pb-16 md:grid-cols-12 md:pt-16 md:pb-24">
    <div class="flex min-w-0 flex-col justify-between gap-10 md:col-span-6">
      <h1
        :lang="home.headline ? catalogLanguage : undefined"
        class="font-semibold wrap-break-word text-highlighted"
        :class="(home.headline ?? shop.name).length > 40 ? 'text-title' : 'text-display'"
      >
        {{ home.headline ?? (shop.demo ? $t('catalog.home.title') : shop.name) }}
      </h1>
      <div>
        <p v-if="home.text || shop.demo" :lang="home.text ? catalogLanguage : undefined" class="max-w-[36ch] text-lg wrap-break-word whitespace-pre-line text-toned">
          {{ home.text ?? $t('catalog.home.lead') }}
        </p>
        <p v-if="empty" class="mt-7 text-muted">{{ $t('catalog.home.empty') }}</p>
        <UButton v-else :to="{ name: 'products' }" size="xl" class="mt-7" trailing-icon="i-lucide-arrow-right">
          {{ $t('catalog.home.browse') }}
        </UButton>
      </div>
    </div>
    <ProductImage
      v-if="singleImage"
      :src="singleImage"
      eager
      size="large"
      class="aspect-[4/3]! w-full rounded-md md:col-span-6"
      :class="{ 'object-cover!': home.imageUrl }"
    />
    <div v-else-if="waiting || products.length > 0" class="grid grid-cols-6 grid-rows-2 gap-3 md:col-span-6 md:gap-4" aria-hidden="true">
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
