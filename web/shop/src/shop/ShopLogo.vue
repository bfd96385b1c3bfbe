<script setup lang="ts">
import { ref } from 'vue'
import { useShop } from './useShop'

/** The shop's logo, or its name if there is none or it fails to load. The logo is on white, since most are made for it. */
const { shop } = useShop()
const failedUrl = ref<string | null>()
</script>

<template>
  <img
    v-if="shop.logoUrl && shop.logoUrl !== failedUrl"
    :src="shop.logoUrl.startsWith('/pictures/') ? `${shop.logoUrl}?size=400` : shop.logoUrl"
    :alt="shop.name"
    class="h-9 max-w-full rounded bg-white object-contain"
    @error="failedUrl = shop.logoUrl"
  />
  <span
    v-else
    class="line-clamp-2 font-heading font-bold tracking-(--text-display--letter-spacing) wrap-anywhere text-primary"
  >
    {{ shop.name }}
  </span>
</template>
