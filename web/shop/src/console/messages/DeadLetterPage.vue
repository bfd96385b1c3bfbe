<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import CopyId from '../parts/values/CopyId.vue'
import { useTimes } from '../parts/time/useTimes'
import CorrelationLink from './CorrelationLink.vue'
import DisposeDialog from './DisposeDialog.vue'
import MessageSheet from './MessageSheet.vue'
import { useDeadLetter } from './useMessages'

const props = defineProps<{ service: string; queue: string; id: string }>()
const { can } = useSession()
const router = useRouter()
const { full } = useTimes()
const { deadLetter, acts, error, fetching, refresh } = useDeadLetter(() => ({
  service: props.service,
  queue: props.queue,
  id: props.id,
}))

const disposal = shallowRef<'replay' | 'discard' | null>(null)
const batches = computed(() => [{ service: props.service, ids: [props.id] }])
</script>

<template>
  <MessageSheet
    :title="
      deadLetter ? (deadLetter.eventType ?? $t('consoleMessages.unreadable')) : $t('consoleMessages.deadLetter.title')
    "
    :up="{ to: { name: 'console-dead' }, text: $t('consoleMessages.dead.title') }"
    :message="deadLetter"
    :reason="deadLetter?.reason"
    :about="$t('consoleMessages.deadLetter.about')"
    :gone="$t('consoleMessages.deadLetter.gone')"
    :acts="acts"
    :error="error"
    :fetching="fetching"
    @retry="refresh"
  >
    <template v-if="deadLetter && can('SYSTEM_WRITE')" #actions>
      <UButton icon="i-lucide-rotate-cw" @click="disposal = 'replay'">
        {{ $t('consoleMessages.replay.action') }}
      </UButton>
      <SecondaryButton icon="i-lucide-trash-2" @click="disposal = 'discard'">
        {{ $t('consoleMessages.discard.action') }}
      </SecondaryButton>
    </template>
    <template v-if="deadLetter">
      <dt>{{ $t('consoleMessages.queue') }}</dt>
      <dd class="[overflow-wrap:anywhere]">{{ deadLetter.queue }}</dd>
      <dt>{{ $t('consoleMessages.exchange') }}</dt>
      <dd class="[overflow-wrap:anywhere]">{{ deadLetter.exchange }} → {{ deadLetter.routingKey }}</dd>
      <dt>{{ $t('consoleMessages.attempts') }}</dt>
      <dd class="figures">{{ deadLetter.attempts }}</dd>
      <dt>{{ $t('consoleMessages.deadAt') }}</dt>
      <dd>{{ full(deadLetter.deadAt) }}</dd>
      <dt>{{ $t('consoleMessages.event') }}</dt>
      <dd>
        <CopyId v-if="deadLetter.eventId" :id="deadLetter.eventId" :label="$t('consoleMessages.event')" />
        <span v-else class="text-muted">{{ $t('consoleMessages.notNamed') }}</span>
      </dd>
      <dt>{{ $t('consoleOrders.correlation') }}</dt>
      <dd>
        <CorrelationLink v-if="deadLetter.correlationId" :id="deadLetter.correlationId" />
        <span v-else class="text-muted">{{ $t('consoleMessages.notNamed') }}</span>
      </dd>
    </template>
  </MessageSheet>
  <DisposeDialog
    v-if="disposal"
    :disposal="disposal"
    :batches="batches"
    @done="refresh"
    @close="deadLetter ? (disposal = null) : router.push({ name: 'console-dead' })"
  />
</template>
