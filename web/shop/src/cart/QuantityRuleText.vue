<script setup lang="ts">
import { computed } from 'vue'
import type { QuantityRule } from '@/ui/quantities'

const props = defineProps<{ rule: QuantityRule }>()

const parts = computed(() => {
  const { min, max, step } = props.rule
  return Object.entries({ step: step > 1 && step, min: min > step && min, max }).filter(([, n]) => n)
})
</script>

<template>
  <p class="text-sm">{{ parts.map(([name, n]) => $t(`cart.rule.${name}`, { n })).join(' · ') }}</p>
</template>
