<script setup lang="ts">
import { computed } from 'vue'
import { bundleCount, otherTaxClass } from './contents'
import type { Component } from './contents'

/** What a bundle's stock comes to, and a warning if its components are taxed differently. */
const props = defineProps<{ components: readonly Component[]; taxClass: string | null }>()
const count = computed(() => bundleCount(props.components))
const others = computed(() => otherTaxClass(props.components, props.taxClass).map(({ product }) => product.name))
</script>

<template>
  <p class="text-sm font-medium text-highlighted">
    {{ count === null ? $t('consoleProducts.bundle.unlimited') : $t('consoleProducts.bundle.count', count) }}
  </p>
  <p v-if="others.length > 0" class="border-l-2 border-warning pl-3 text-sm wrap-anywhere">
    {{ $t('consoleProducts.bundle.taxClasses', { names: others.join(', ') }) }}
  </p>
</template>
