<script setup lang="ts">
import ActionErrors from '@/ui/ActionErrors.vue'
import { useFormat } from '@/ui/useFormat'
import QuietButton from '../buttons/QuietButton.vue'
import type { Export } from './useExport'

/** The progress or failure of an export. It takes no room otherwise. */
defineProps<{ job: Export }>()
const { number } = useFormat()
</script>

<template>
  <div class="flex flex-wrap items-center gap-x-2" :class="{ 'mb-4': job.pending || job.fault }">
    <ActionErrors domain="console" :errors="[]" :fault="job.fault" />
    <p role="status" class="text-sm text-muted">
      {{ job.pending ? $t('console.export.progress', { n: number(job.count) }) : '' }}
    </p>
    <QuietButton v-if="job.pending" icon="i-lucide-x" @click="job.cancel()">
      {{ $t('console.export.cancel') }}
    </QuietButton>
  </div>
</template>
