<script setup lang="ts">
import type { CombinedError } from '@urql/core'

/** Whether the figures are up to date. */
defineProps<{ silent: readonly string[]; fault: CombinedError | undefined }>()
</script>

<template>
  <p v-if="fault" class="flex items-center gap-1.5 text-sm text-warning" role="status">
    <UIcon name="i-lucide-cloud-off" class="size-4 shrink-0" />
    {{ $t('consoleOverview.offline') }}
  </p>
  <p v-else-if="silent.length > 0" class="flex items-center gap-1.5 text-sm text-warning" role="status">
    <UIcon name="i-lucide-unplug" class="size-4 shrink-0" />
    {{ $t('consoleMessages.unreachable', { services: silent.join(', ') }) }}
  </p>
  <p v-else class="flex items-center gap-1.5 text-sm text-muted">
    <span class="size-2 rounded-full bg-success" aria-hidden="true" />
    {{ $t('console.live') }}
  </p>
</template>
