<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import ProductImage from '@/ui/ProductImage.vue'

/** A variant's image, name and SKU, with a slot for details. `linked` leads to its product. */
defineProps<{ variant: { id: string; name: string; sku: string; imageUrl: string | null }; linked?: boolean }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <div class="flex min-w-0 flex-1 items-center gap-3 text-sm whitespace-normal wrap-anywhere">
    <ProductImage :src="variant.imageUrl" class="size-10 shrink-0 rounded max-sm:hidden" />
    <div class="min-w-0">
      <p :lang="catalogLanguage" class="font-medium text-highlighted">
        <RouterLink v-if="linked" :to="`/console/products/${variant.id}`" class="hover:underline">
          {{ variant.name }}
        </RouterLink>
        <template v-else>{{ variant.name }}</template>
      </p>
      <p class="flex flex-wrap gap-x-3 text-xs text-toned">
        <span>{{ variant.sku }}</span>
        <slot name="beside" />
      </p>
      <slot />
    </div>
  </div>
</template>
