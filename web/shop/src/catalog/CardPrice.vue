<script setup lang="ts">
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import { hasPriceRange } from './priceRange'
import SalePrice from './SalePrice.vue'
import type { ProductSummary } from './useCatalog'

/** The price of a product in a list: a range if its variants differ. */
defineProps<{ product: ProductSummary }>()
const { money } = useFormat()
</script>

<template>
  <span v-if="product.netPrice">
    {{ $t(hasPriceRange(product) ? 'catalog.price.netFrom' : 'catalog.price.net', { price: money(product.netPrice) }) }}
  </span>
  <span v-else-if="product.group && hasPriceRange(product)">
    <MoneyText :value="product.group.minPrice" />
    –
    <MoneyText :value="product.group.maxPrice" />
  </span>
  <SalePrice v-else :price="product.price" :compare-at-price="product.compareAtPrice" />
</template>
