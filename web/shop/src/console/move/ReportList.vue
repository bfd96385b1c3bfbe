<script setup lang="ts" generic="Item">
import { useFormat } from '@/ui/useFormat'

/** The first `items` of `count` findings. A long list starts closed. */
defineProps<{ title: string; count: number; items: readonly Item[] }>()
const { number } = useFormat()

const SHORT = 5
</script>

<template>
  <details v-if="count > 0" :open="count <= SHORT" class="border-l-2 border-warning pl-4">
    <summary class="w-fit cursor-pointer py-1 font-medium text-highlighted">{{ title }} ({{ number(count) }})</summary>
    <ul>
      <li v-for="(item, index) in items" :key="index" class="flex flex-wrap gap-x-3 py-1 wrap-anywhere">
        <slot :item="item" />
      </li>
    </ul>
    <p v-if="count > items.length" class="py-1 text-muted">
      {{ $t('consoleMove.report.more', { n: number(count - items.length) }) }}
    </p>
  </details>
</template>
