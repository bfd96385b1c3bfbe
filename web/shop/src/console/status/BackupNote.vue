<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useBackupStatus } from './useStatus'

/** The state of backups in one line, which leads to the details. */
const { backup, state, recoverable } = useBackupStatus()
</script>

<template>
  <RouterLink
    v-if="backup"
    :to="{ name: 'console-status' }"
    class="flex flex-wrap items-center gap-x-1.5 py-1 text-sm text-muted hover:underline"
  >
    <UIcon name="i-lucide-history" class="size-4 shrink-0" />
    {{ recoverable }}
    <span v-if="state !== 'current'" :class="{ 'text-error': state !== 'waiting' }">
      {{ $t(`consoleStatus.backups.states.${state}`) }}
    </span>
  </RouterLink>
</template>
