<script setup lang="ts">
import { computed } from 'vue'
import { bundleCount, otherTaxClass } from './contents'
import type { Component } from './contents'

/** What a bundle's stock and weight come to, and a warning if its components are taxed differently. */
const props = defineProps<{ components: readonly Component[]; taxClass: string | null }>()
const count = computed(() => bundleCount(props.components))
const others = computed(() => otherTaxClass(props.components, props.taxClass).map(({ product }) => product.name))
const unweighed = computed(() =>
  props.components.flatMap(({ product }) =>
    product.requiresShipping && !product.shippingWeightGrams ? [product.name] : [],
  ),
)
const grams = computed(() =>
  props.components.reduce(
    (sum, { product, quantity }) =>
      sum + (product.requiresShipping ? (product.shippingWeightGrams ?? 0) * quantity : 0),
    0,
  ),
)
</script>

<template>
  <p class="text-sm font-medium text-highlighted">
    {{ count === null ? $t('consoleProducts.bundle.unlimited') : $t('consoleProducts.bundle.count', count) }}
  </p>
  <p class="text-sm wrap-anywhere text-muted">
    {{ $t('consoleProducts.bundle.facts', { grams: $n(grams) }) }}
    <template v-if="unweighed.length > 0">
      {{ $t('consoleProducts.bundle.unweighed', { names: unweighed.join(', ') }) }}
    </template>
  </p>
  <p v-if="others.length > 0" class="border-l-2 border-warning pl-3 text-sm wrap-anywhere">
    {{ $t('consoleProducts.bundle.taxClasses', { names: others.join(', ') }) }}
  </p>
</template>
