<script setup lang="ts">
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import type { Import } from './documents'

defineProps<{ status: Import['status'] }>()

const LOOKS = {
  UPLOADING: { icon: 'i-lucide-upload', tone: 'quiet' },
  PREVIEWING: { icon: 'i-lucide-loader-circle', tone: 'busy' },
  READY: { icon: 'i-lucide-eye', tone: 'busy' },
  IMPORTING: { icon: 'i-lucide-loader-circle', tone: 'busy' },
  DOWNLOADING: { icon: 'i-lucide-loader-circle', tone: 'busy' },
  COMPLETED: { icon: 'i-lucide-circle-check', tone: 'good' },
  FAILED: { icon: 'i-lucide-circle-x', tone: 'bad' },
  CANCELLED: { icon: 'i-lucide-ban', tone: 'quiet' },
} as const
</script>

<template>
  <OutcomeTag v-bind="LOOKS[status]" :text="$t(`consoleImports.statuses.${status}`)" />
</template>
