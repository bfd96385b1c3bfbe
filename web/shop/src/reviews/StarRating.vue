<script setup lang="ts">
import { useFormat } from '@/ui/useFormat'

/** Five stars, filled up to `value`. A product's rating also has the `count` of its reviews. */
defineProps<{ value: number; count?: number }>()
const { number } = useFormat()
</script>

<template>
  <span class="inline-flex flex-wrap items-baseline gap-x-2">
    <span
      role="img"
      :aria-label="$t('reviews.outOf', { value: number(value) })"
      class="relative text-warning before:content-['☆☆☆☆☆']"
    >
      <span
        class="absolute left-0 overflow-hidden whitespace-nowrap before:content-['★★★★★']"
        :style="{ width: `${value * 20}%` }"
      />
    </span>
    <span v-if="count" class="text-sm text-muted">{{ $t('reviews.count', count) }}</span>
  </span>
</template>
