<script setup lang="ts">
import { shallowRef } from 'vue'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import CopyId from '../parts/values/CopyId.vue'
import { useTimes } from '../parts/time/useTimes'
import CorrelationLink from './CorrelationLink.vue'
import MessageSheet from './MessageSheet.vue'
import OutboxEventDialog from './OutboxEventDialog.vue'
import UnsentTag from './UnsentTag.vue'
import { useOutboxEvent } from './useMessages'

/** An unsent event: the message to be published, and the last error. */
const props = defineProps<{ service: string; eventId: string }>()
const { can } = useSession()
const { full } = useTimes()
const { event, acts, error, fetching, refresh } = useOutboxEvent(() => ({
  service: props.service,
  eventId: props.eventId,
}))

const asked = shallowRef<'retry' | 'discard' | null>(null)
</script>

<template>
  <MessageSheet
    :title="event?.eventType ?? $t('consoleMessages.unsentEvent.title')"
    :up="{ to: { name: 'console-outbox' }, text: $t('consoleMessages.outbox.title') }"
    :message="event"
    :reason="event?.lastError"
    :about="$t('consoleMessages.unsentEvent.about')"
    :gone="$t('consoleMessages.unsentEvent.gone')"
    :acts="acts"
    :error="error"
    :fetching="fetching"
    @retry="refresh"
  >
    <template #beside><UnsentTag v-if="event" :failed="event.failed" /></template>
    <template v-if="event?.failed && can('SYSTEM_WRITE')" #actions>
      <UButton icon="i-lucide-rotate-cw" @click="asked = 'retry'">
        {{ $t('consoleMessages.outbox.retry.action') }}
      </UButton>
      <SecondaryButton icon="i-lucide-trash-2" @click="asked = 'discard'">
        {{ $t('consoleMessages.outbox.discard.action') }}
      </SecondaryButton>
    </template>
    <template v-if="event">
      <dt>{{ $t('consoleMessages.service') }}</dt>
      <dd>{{ event.service }}</dd>
      <dt>{{ $t('consoleMessages.exchange') }}</dt>
      <dd class="[overflow-wrap:anywhere]">{{ event.exchange }} → {{ event.routingKey }}</dd>
      <dt>{{ $t('consoleMessages.unsentEvent.recorded') }}</dt>
      <dd>{{ full(event.recordedAt) }}</dd>
      <dt>{{ $t('consoleMessages.attempts') }}</dt>
      <dd class="figures">{{ event.attempts }}</dd>
      <template v-if="event.nextAttemptAt">
        <dt>{{ $t('consoleMessages.unsentEvent.next') }}</dt>
        <dd>{{ full(event.nextAttemptAt) }}</dd>
      </template>
      <dt>{{ $t('consoleMessages.event') }}</dt>
      <dd><CopyId :id="event.eventId" :label="$t('consoleMessages.event')" /></dd>
      <dt>{{ $t('consoleOrders.correlation') }}</dt>
      <dd><CorrelationLink :id="event.correlationId" /></dd>
    </template>
  </MessageSheet>
  <OutboxEventDialog v-if="asked && event" :act="asked" :event="event" @done="refresh" @close="asked = null" />
</template>
