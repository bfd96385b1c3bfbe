<script setup lang="ts">
import { RouterLink } from 'vue-router'
import type { ResultOf } from '@/graphql/tada'
import { useCatalogLanguage } from '../useCatalogLanguage'
import type { VariantDetailsQuery } from './documents'

/** A bundle's contents, with links to those that the catalogue lists. */
defineProps<{ components: NonNullable<ResultOf<typeof VariantDetailsQuery>['product']>['components'] }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <section class="mt-4 mb-7">
    <h2 class="font-semibold text-highlighted">{{ $t('catalog.product.contents') }}</h2>
    <ul :lang="catalogLanguage" class="mt-1 wrap-anywhere text-toned">
      <li v-for="{ productId, name, quantity, product } in components" :key="productId" class="py-1">
        {{ quantity }} ×
        <RouterLink
          v-if="product && !product.draft && !product.unlisted"
          :to="`/products/${productId}`"
          class="underline underline-offset-4"
        >
          {{ name }}
        </RouterLink>
        <template v-else>{{ name }}</template>
      </li>
    </ul>
  </section>
</template>
