<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'

/** The units in a parcel, a return or a refund. */
defineProps<{ items: readonly { itemId: string; name: string; quantity: number }[] }>()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <ul v-if="items.length > 0" class="mt-1 text-sm text-muted">
    <li v-for="item in items" :key="item.itemId">
      {{ item.quantity > 0 ? `${item.quantity} × ` : '' }}<span :lang="catalogLanguage">{{ item.name }}</span>
    </li>
  </ul>
</template>
