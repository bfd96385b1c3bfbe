<script setup lang="ts">
import { isZero } from '@/ui/money'
import type { Money } from '@/ui/useFormat'
import SumText from './SumText.vue'

/** Deductions from a total and their result, below a price breakdown. While `busy`, the rows show no amounts. */
defineProps<{ deductions: readonly { label: string; amount: Money }[]; label: string; result: Money; busy?: boolean }>()

const negative = (value: Money) => (isZero(value.amount) ? value : { ...value, amount: `-${value.amount}` })
</script>

<template>
  <dl class="space-y-2 border-t border-default pt-4 *:flex *:items-baseline *:justify-between *:gap-4">
    <div v-for="(row, index) in deductions" :key="index" class="text-sm text-muted">
      <dt>{{ row.label }}</dt>
      <dd class="shrink-0"><SumText :value="busy ? undefined : negative(row.amount)" /></dd>
    </div>
    <div class="text-highlighted">
      <dt class="font-medium">{{ label }}</dt>
      <dd class="shrink-0 text-heading font-semibold"><SumText :value="busy ? undefined : result" /></dd>
    </div>
  </dl>
</template>
