<script setup lang="ts">
import { encode } from 'uqr'
import { computed } from 'vue'

/** Always black on white: some scanners cannot read an inverted code. */
const props = defineProps<{ text: string; label: string }>()

/** The quiet zone that the standard requires, in modules. */
const BORDER = 4

const code = computed(() => encode(props.text, { ecc: 'M', border: BORDER }))
const path = computed(() =>
  code.value.data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : ''))).join(''),
)
</script>

<template>
  <svg role="img" :aria-label="label" :viewBox="`0 0 ${code.size} ${code.size}`" shape-rendering="crispEdges">
    <rect :width="code.size" :height="code.size" fill="#fff" />
    <path :d="path" fill="#000" />
  </svg>
</template>
