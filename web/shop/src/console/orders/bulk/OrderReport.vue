<script lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { TONE_CLASSES } from '../../parts/values/tones'
import type { Tone } from '../../parts/values/tones'

export interface ReportRow {
  id: string | null
  number: string
  /** The line in a file. */
  line?: number
  detail?: string
  text: string
  tone: Tone
}
</script>

<script setup lang="ts" generic="Row extends ReportRow">
/** What happens to each order of a bulk action, problems first. Links open a new tab, which keeps the report. */
const props = defineProps<{ rows: readonly Row[] }>()
const sorted = computed(() => [...props.rows].sort((a, b) => Number(b.tone === 'bad') - Number(a.tone === 'bad')))
</script>

<template>
  <ul
    v-if="rows.length > 0"
    tabindex="0"
    class="max-h-72 divide-y divide-(--ui-border-muted) overflow-y-auto border-y border-default text-sm"
  >
    <li
      v-for="row in sorted"
      :key="row.line ?? row.number"
      class="flex flex-wrap items-baseline gap-x-3 py-2 wrap-anywhere"
    >
      <span v-if="row.line" class="text-muted">{{ $t('consoleOrders.import.line', { n: row.line }) }}</span>
      <RouterLink
        v-if="row.id"
        :to="{ name: 'console-order', params: { id: row.id } }"
        target="_blank"
        class="font-medium text-primary hover:underline"
      >
        {{ row.number }}
      </RouterLink>
      <span v-else class="font-medium">{{ row.number }}</span>
      <span v-if="row.detail">{{ row.detail }}</span>
      <span :class="TONE_CLASSES[row.tone]">{{ row.text }}</span>
      <slot :row="row" />
    </li>
  </ul>
</template>
