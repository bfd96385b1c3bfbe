<script setup lang="ts">
import { useTimes } from '../parts/time/useTimes'
import type { Outbox } from './useMessages'

/** The number of unsent events per service. */
defineProps<{ outboxes: readonly Outbox[] }>()
const { duration } = useTimes()

const SECOND_MS = 1_000
</script>

<template>
  <ul
    :aria-label="$t('consoleMessages.outbox.standing')"
    class="divide-y divide-(--ui-border-muted) border-y border-default text-sm"
  >
    <li v-for="outbox in outboxes" :key="outbox.service" class="flex flex-wrap gap-x-5 gap-y-1 py-2 text-muted">
      <span class="w-24 font-medium text-highlighted">{{ outbox.service }}</span>
      <span v-if="outbox.pending === null" class="flex items-center gap-1.5 text-warning">
        <UIcon name="i-lucide-unplug" class="size-4 shrink-0" />
        {{ $t('consoleMessages.outbox.silent') }}
      </span>
      <template v-else>
        <span v-if="outbox.pending > 0 || !outbox.failed">
          {{ $t('consoleMessages.outbox.pending', outbox.pending) }}
        </span>
        <span v-if="outbox.oldestAgeS !== null">
          {{ $t('consoleMessages.outbox.oldest', { age: duration(outbox.oldestAgeS * SECOND_MS) }) }}
        </span>
        <span v-if="outbox.failed" class="font-semibold text-error">
          {{ $t('consoleMessages.outbox.failedCount', outbox.failed) }}
        </span>
      </template>
      <span v-if="outbox.lastError" lang="en" class="text-error [overflow-wrap:anywhere]">{{ outbox.lastError }}</span>
    </li>
  </ul>
</template>
