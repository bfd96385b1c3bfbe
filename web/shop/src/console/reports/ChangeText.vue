<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/ui/useFormat'

/** A figure's change as a share of the earlier one, which must be positive. */
const props = defineProps<{ now: number; earlier: number }>()
const { percent } = useFormat()
const change = computed(() => (props.earlier > 0 ? Math.round((props.now / props.earlier - 1) * 100) / 100 || 0 : null))
</script>

<template>
  <span :class="!change ? 'text-muted' : change > 0 ? 'text-success' : 'text-error'">
    {{ change === null ? '–' : (change > 0 ? '+' : '') + percent(change) }}
  </span>
</template>
