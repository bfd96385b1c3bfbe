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
/** What happens to each order of a bulk action. Problems come first, and stay in view. Links open a new tab, which keeps the report. */
const props = defineProps<{ rows: readonly Row[]; heading?: string }>()
const problems = computed(() => props.rows.filter(({ tone }) => tone === 'bad'))
const others = computed(() => props.rows.filter(({ tone }) => tone !== 'bad'))
</script>

<template>
  <template v-for="(list, index) in [problems, others]" :key="index">
    <div
      v-if="list.length > 0"
      class="text-sm"
      :class="
        index === 0
          ? 'sticky -top-4 z-10 rounded border border-error bg-default px-3 sm:-top-6'
          : 'border-y border-default'
      "
    >
      <p v-if="index === 0" role="status" class="pt-2 font-semibold text-highlighted">
        {{ heading ?? $t('consoleOrders.bulk.problems', list.length) }}
      </p>
      <ul
        tabindex="0"
        class="relative divide-y divide-(--ui-border-muted) overflow-y-auto"
        :class="index === 0 ? 'max-h-[38dvh]' : 'max-h-[30dvh]'"
      >
        <li
          v-for="row in list"
          :key="row.line ?? row.number"
          class="flex flex-wrap items-baseline gap-x-3 gap-y-1 py-2 wrap-anywhere"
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
    </div>
  </template>
</template>
