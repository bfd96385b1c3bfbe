<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import TimeText from '../parts/time/TimeText.vue'
import UnsentTag from './UnsentTag.vue'
import type { UnsentEvent } from './useMessages'

/** Unsent events. Failed ones wait for an admin. */
defineProps<{ events: readonly UnsentEvent[] }>()
const emit = defineEmits<{ retry: [event: UnsentEvent]; discard: [event: UnsentEvent] }>()
const { can } = useSession()
</script>

<template>
  <ul
    :aria-label="$t('consoleMessages.outbox.unsent')"
    class="divide-y divide-(--ui-border-muted) border-y border-default text-sm"
  >
    <li v-for="event in events" :key="event.eventId" class="flex flex-wrap items-center gap-x-5 gap-y-1.5 py-2">
      <RouterLink
        :to="{ name: 'console-outbox-event', params: { service: event.service, eventId: event.eventId } }"
        class="font-medium text-highlighted hover:underline"
      >
        {{ event.eventType }}
      </RouterLink>
      <span class="text-muted">{{ event.service }}</span>
      <UnsentTag :failed="event.failed" />
      <span class="text-muted">{{ $t('consoleOrders.event.attempts', event.attempts) }}</span>
      <TimeText :at="event.recordedAt" class="text-muted" />
      <span v-if="event.failed && can('SYSTEM_WRITE')" class="ml-auto flex gap-1">
        <SecondaryButton size="sm" icon="i-lucide-rotate-cw" @click="emit('retry', event)">
          {{ $t('consoleMessages.outbox.retry.action') }}
        </SecondaryButton>
        <QuietButton size="sm" icon="i-lucide-trash-2" @click="emit('discard', event)">
          {{ $t('consoleMessages.outbox.discard.action') }}
        </QuietButton>
      </span>
      <p v-if="event.lastError" lang="en" class="basis-full text-error [overflow-wrap:anywhere]">
        {{ event.lastError }}
      </p>
    </li>
  </ul>
</template>
