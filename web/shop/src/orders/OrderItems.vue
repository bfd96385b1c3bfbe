<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import type { Prices } from '@/checkout/breakdown'
import PriceBreakdown from '@/checkout/PriceBreakdown.vue'
import MetadataList from '@/ui/MetadataList.vue'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import { useFormat } from '@/ui/useFormat'
import { unitCounts } from './afterSale'
import type { Order } from './useOrder'

/** An order's items, at the prices that were paid. */
defineProps<{ order: Pick<Order, 'items' | 'fulfillmentStatus'> & Prices }>()
const { money } = useFormat()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <section>
    <h2 class="text-heading font-semibold text-highlighted">{{ $t('orders.items') }}</h2>
    <ul class="mt-4 divide-y divide-default border-y border-default">
      <li v-for="item in order.items" :key="item.id" class="flex items-center gap-5 py-4">
        <ProductImage :src="item.product?.imageUrl" class="size-16 shrink-0 rounded-md" />
        <div class="min-w-0 flex-1 [overflow-wrap:anywhere]">
          <RouterLink
            v-if="item.product"
            :to="`/products/${item.product.id}`"
            :lang="catalogLanguage"
            class="font-medium text-highlighted underline-offset-4 hover:underline"
          >
            {{ item.name }}
          </RouterLink>
          <span v-else :lang="catalogLanguage" class="font-medium text-highlighted">{{ item.name }}</span>
          <MetadataList :entries="item.metadata" class="mt-0.5" />
          <p class="mt-0.5 text-sm text-muted">
            {{ $t('orders.pieces', { n: item.quantity, price: money(item.unitPrice) }) }}
          </p>
          <p v-for="{ key, count } in unitCounts(item, order)" :key="key" class="text-sm text-toned">
            {{ $t(`orders.units.${key}`, { n: count }) }}
          </p>
        </div>
        <MoneyText :value="item.lineTotal" />
      </li>
    </ul>
    <PriceBreakdown :prices="order" class="py-4" />
  </section>
</template>
