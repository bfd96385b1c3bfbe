<script setup lang="ts">
import NamedText from '@/catalog/NamedText.vue'
import { contentsText } from './lineName'
import type { BundlePart } from './lineName'

/** The contents of an order's line as they were sold, if it is a bundle. */
defineProps<{ components?: readonly BundlePart[] }>()
</script>

<template>
  <p v-if="components?.length" class="text-sm wrap-anywhere text-muted">
    <NamedText message="catalog.product.eachContains" :name="contentsText(components)" />
  </p>
</template>
