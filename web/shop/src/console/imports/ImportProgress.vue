<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/ui/useFormat'
import type { ImportRow } from './documents'

const props = defineProps<{ job: ImportRow }>()
const { number } = useFormat()

const progress = computed(() => {
  const { summary, status } = props.job
  if (!summary) return null
  return status === 'DOWNLOADING'
    ? {
        text: 'consoleImports.imageProgress',
        done: summary.imagesDownloaded + summary.imagesFailed,
        total: summary.images,
      }
    : { text: 'consoleImports.progress', done: summary.processed, total: summary.total }
})
</script>

<template>
  <div class="max-w-xl space-y-2">
    <UProgress
      :model-value="progress?.done ?? null"
      :max="progress?.total || 1"
      :aria-label="$t(`consoleImports.statuses.${job.status}`)"
    />
    <p class="text-sm text-muted">
      {{ progress ? $t(progress.text, { done: number(progress.done), total: number(progress.total) }) : '' }}
      <slot />
    </p>
  </div>
</template>
