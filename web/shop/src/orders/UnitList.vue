<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import type { MetadataItem } from '@/ui/metadata'
import LineDetails from './LineDetails.vue'

/** The units in a parcel, a return or a refund, with the metadata of the order's `lines`. */
defineProps<{
  items: readonly { itemId: string; name: string; quantity: number; exchangeName?: string | null }[]
  lines: readonly { id: string; metadata: readonly MetadataItem[] }[]
}>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <ul v-if="items.length > 0" class="mt-1 text-sm text-muted">
    <li v-for="item in items" :key="item.itemId">
      {{ item.quantity > 0 ? `${item.quantity} ×` : '' }}
      <span :lang="catalogLanguage">{{ item.name }}</span>
      <LineDetails :line="lines.find(({ id }) => id === item.itemId)" class="pl-6" />
      <p v-if="item.exchangeName" class="pl-6">{{ $t('orders.returns.exchangeFor', { name: item.exchangeName }) }}</p>
    </li>
  </ul>
</template>
