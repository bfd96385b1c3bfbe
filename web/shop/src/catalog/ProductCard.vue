<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { StarRating } from '@/reviews/parts'
import ProductImage from '@/ui/ProductImage.vue'
import { useFormat } from '@/ui/useFormat'
import CardPrice from './CardPrice.vue'
import { hasPriceRange } from './priceRange'
import { cardLink } from './productLink'
import { stockLevel } from './stockLevel'
import UnitPrice from './UnitPrice.vue'
import type { ProductSummary } from './useCatalog'
import { useCatalogLanguage } from './useCatalogLanguage'

/** A product with all its variants, in a list. The whole card is one link. */
const props = defineProps<{ product: ProductSummary; eager?: boolean }>()
const { money } = useFormat()
const catalogLanguage = useCatalogLanguage()

const isSoldOut = computed(() => !(props.product.group ?? props.product).inStock)
/** The stock and the unit price of one variant say nothing about the others. */
const isSingle = computed(() => (props.product.group?.variantCount ?? 1) === 1)
</script>

<template>
  <article class="product-card group relative">
    <div class="overflow-hidden rounded-md">
      <ProductImage
        :src="product.imageUrl"
        :eager="eager"
        size="card"
        class="w-full rounded-md transition-transform duration-500 ease-out group-hover:scale-[1.03]"
        :class="{ 'opacity-55 grayscale': isSoldOut }"
      />
    </div>
    <h3 :lang="catalogLanguage" class="mt-3 font-medium text-wrap wrap-break-word hyphens-auto text-highlighted">
      <RouterLink :to="cardLink(product)" class="line-clamp-3 group-hover:underline after:absolute after:inset-0">
        {{ product.group?.name }}
      </RouterLink>
    </h3>
    <p v-if="product.group?.rating?.average" class="pointer-events-none min-h-6">
      <StarRating :value="product.group.rating.average" :count="product.group.rating.count" />
    </p>
    <p class="card-price mt-1 flex flex-wrap items-baseline gap-x-3 text-toned">
      <CardPrice :product="product" />
      <UnitPrice v-if="isSingle && product.unitPrice && !product.netPrice" :value="product.unitPrice" />
      <span v-if="isSingle && stockLevel(product) === 'low'" class="text-sm text-warning">
        {{ $t('catalog.stock.low', { n: product.stockQuantity }) }}
      </span>
    </p>
    <p
      v-if="product.lowestPriorPrice && !product.netPrice && !hasPriceRange(product)"
      class="mt-0.5 text-xs text-muted"
    >
      {{ $t('catalog.price.lowestPrior', { price: money(product.lowestPriorPrice) }) }}
    </p>
    <p
      v-if="isSoldOut || product.compareAtPrice"
      class="pointer-events-none absolute top-2 left-2 rounded-full px-2.5 py-0.5 text-xs font-medium text-inverted"
      :class="isSoldOut ? 'bg-inverted' : 'bg-error'"
    >
      {{ $t(isSoldOut ? 'catalog.stock.out' : 'catalog.price.badge') }}
    </p>
  </article>
</template>
