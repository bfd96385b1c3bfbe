<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'

/** The items of a parcel or a refund. */
defineProps<{ items: readonly { itemId: string; name: string; quantity: number }[] }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <ul v-if="items.length > 0" :lang="catalogLanguage" class="text-toned [overflow-wrap:anywhere]">
    <li v-for="item in items" :key="item.itemId">{{ item.quantity > 0 ? `${item.quantity} × ` : '' }}{{ item.name }}</li>
  </ul>
</template>
