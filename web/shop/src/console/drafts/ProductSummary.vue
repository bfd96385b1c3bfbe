<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import { isShort } from './draftForm'
import type { DraftProduct } from './draftForm'

defineProps<{ product: DraftProduct }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <div class="flex items-center gap-3 text-sm">
    <ProductImage :src="product.imageUrl" class="size-11 shrink-0 rounded" />
    <div class="min-w-0 wrap-anywhere">
      <p :lang="catalogLanguage" class="font-medium text-highlighted">{{ product.name }}</p>
      <p class="text-toned">
        {{ product.sku }} ·
        <MoneyText :value="product.price" />
        <template v-if="product.stockPolicy !== 'UNTRACKED'">
          ·
          <span class="whitespace-nowrap" :class="{ 'text-error': isShort({ product, quantity: 1 }) }">
            {{ $t('consoleDrafts.stock', { n: product.stockQuantity }) }}
          </span>
        </template>
      </p>
    </div>
  </div>
</template>
