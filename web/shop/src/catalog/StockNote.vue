<script setup lang="ts">
import { computed } from 'vue'
import { stockLevel } from './stockLevel'
import type { Stock } from './stockLevel'

/** Stock status as text and an icon, not by colour alone. */
const props = defineProps<{ stock: Stock }>()
const level = computed(() => stockLevel(props.stock))
</script>

<template>
  <p class="stock-note flex items-center gap-2">
    <UIcon v-if="level === 'plenty'" name="i-lucide-check" class="size-4 shrink-0 text-success" />
    <UIcon v-else-if="level === 'out'" name="i-lucide-ban" class="size-4 shrink-0 text-muted" />
    <UIcon
      v-else
      name="i-lucide-hourglass"
      class="size-4 shrink-0"
      :class="level === 'low' ? 'text-warning' : 'text-muted'"
    />
    <span :class="level === 'low' ? 'text-warning' : 'text-toned'">
      <template v-if="level === 'plenty'">{{ $t('catalog.stock.in') }}</template>
      <template v-else-if="level === 'low'">{{ $t('catalog.stock.low', { n: stock.stockQuantity }) }}</template>
      <template v-else-if="level === 'backorder'">{{ $t('catalog.stock.backorder') }}</template>
      <template v-else>{{ $t('catalog.stock.out') }}</template>
    </span>
  </p>
</template>
