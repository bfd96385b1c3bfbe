<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useFormat } from '@/ui/useFormat'
import { useBackupStatus } from './useStatus'

/** The time of the last backup. The problem list reports a missing or failed one. */
const { backup } = useBackupStatus()
const { dateTime } = useFormat()
</script>

<template>
  <RouterLink v-if="backup?.lastSuccessAt" :to="{ name: 'console-status' }" class="flex items-center gap-1.5 py-1 text-sm text-muted hover:underline">
    <UIcon name="i-lucide-history" class="size-4 shrink-0" />
    {{ $t('consoleStatus.backups.note', { time: dateTime(backup.lastSuccessAt) }) }}
  </RouterLink>
</template>
