<script setup lang="ts">
import { computed } from 'vue'

/** A decorative trend line of the last minutes, beside the current figure. */
const props = defineProps<{ values: readonly number[] }>()

const WIDTH = 100
const HEIGHT = 20
/** The number of readings that fill the line. Until then it grows from the right. */
const READINGS = 60

const points = computed(() => {
  const highest = Math.max(...props.values, 1)
  const start = READINGS - props.values.length
  return props.values
    .map(
      (value, index) =>
        `${((start + index) / (READINGS - 1)) * WIDTH},${HEIGHT - 1 - (value / highest) * (HEIGHT - 2)}`,
    )
    .join(' ')
})
</script>

<template>
  <svg :viewBox="`0 0 ${WIDTH} ${HEIGHT}`" preserveAspectRatio="none" class="h-5 w-full" aria-hidden="true">
    <line
      x1="0"
      :x2="WIDTH"
      :y1="HEIGHT - 1"
      :y2="HEIGHT - 1"
      class="stroke-(--ui-border)"
      vector-effect="non-scaling-stroke"
    />
    <polyline
      v-if="values.length > 1"
      :points="points"
      fill="none"
      stroke="currentColor"
      stroke-width="1.5"
      vector-effect="non-scaling-stroke"
    />
  </svg>
</template>
