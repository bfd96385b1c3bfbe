<script setup lang="ts">
import { useFormat } from '@/ui/useFormat'
import type { Step } from './figures'

/** The conversion funnel: a bar per step, with its share of the previous step. */
defineProps<{ steps: readonly Step[] }>()
const { number, percent } = useFormat()
</script>

<template>
  <ol class="space-y-2 text-sm">
    <li v-for="step in steps" :key="step.step" class="grid grid-cols-[8.5rem_1fr_3.5rem] items-center gap-3">
      <span class="text-toned">{{ $t(`consoleOverview.funnel.${step.step}`) }}</span>
      <span class="flex items-center gap-2">
        <span class="h-5 min-w-0.5 rounded-sm bg-primary/75" :style="{ width: `${step.share * 75}%` }" />
        <span class="figures font-medium text-highlighted">{{ number(step.count) }}</span>
      </span>
      <span v-if="step.kept !== null" class="figures text-right text-muted" :title="$t('consoleOverview.kept')">
        {{ percent(step.kept) }}
      </span>
    </li>
  </ol>
</template>
