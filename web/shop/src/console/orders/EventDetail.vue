<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import QuietButton from '../parts/buttons/QuietButton.vue'
import CopyId from '../parts/values/CopyId.vue'
import DetailList from '../parts/layout/DetailList.vue'
import JsonView from '../parts/values/JsonView.vue'
import { useTimes } from '../parts/time/useTimes'
import DeliveryTag from './DeliveryTag.vue'
import type { SagaEvent } from './useOrders'

/** An event's details: its time, its outcome in each queue, and its payload. */
const props = defineProps<{ event: SagaEvent; events: readonly SagaEvent[] }>()
const emit = defineEmits<{ select: [eventId: string]; close: [] }>()
const { clock, duration } = useTimes()

const cause = computed(() => props.events.find((event) => event.eventId === props.event.causationId))
</script>

<template>
  <section class="rounded-md border border-default p-5" tabindex="-1" :aria-label="event.eventType">
    <div class="flex items-start justify-between gap-4">
      <div>
        <h3 class="font-semibold text-highlighted">{{ event.eventType }}</h3>
        <p class="mt-0.5 text-sm text-muted">
          {{ $t('consoleOrders.event.recorded', { service: event.service, at: clock(event.recordedAt) }) }}
        </p>
      </div>
      <QuietButton size="sm" icon="i-lucide-x" :aria-label="$t('console.close')" @click="emit('close')" />
    </div>

    <ul class="mt-4 divide-y divide-(--ui-border-muted) border-y border-default text-sm">
      <li v-for="delivery in event.deliveries" :key="delivery.queue" class="py-2.5">
        <div class="flex flex-wrap items-center gap-x-4 gap-y-1">
          <span class="w-20 font-medium text-highlighted">{{ delivery.service }}</span>
          <DeliveryTag :outcome="delivery.outcome" />
          <span class="ml-auto text-muted">
            <template v-if="delivery.delayMs !== null">
              {{ $t('consoleOrders.event.after', { time: duration(delivery.delayMs) }) }} ·
            </template>
            {{ $t('consoleOrders.event.attempts', delivery.attempts) }}
          </span>
        </div>
        <p v-if="delivery.lastError" lang="en" class="mt-1.5 text-error [overflow-wrap:anywhere]">
          {{ delivery.lastError }}
        </p>
        <RouterLink
          v-if="delivery.deadLetterId"
          :to="{
            name: 'console-dead-letter',
            params: { service: delivery.service, queue: delivery.queue, id: delivery.deadLetterId },
          }"
          class="mt-1 inline-flex items-center gap-1 py-1 font-medium text-primary hover:underline"
        >
          {{ $t('consoleOrders.event.toDeadLetter') }}
          <UIcon name="i-lucide-arrow-right" class="size-4" />
        </RouterLink>
      </li>
      <li v-if="event.deliveries.length === 0" class="py-2.5 text-muted">{{ $t('consoleOrders.event.nobody') }}</li>
    </ul>

    <DetailList class="mt-4">
      <dt>{{ $t('consoleOrders.event.id') }}</dt>
      <dd><CopyId :id="event.eventId" whole :label="$t('consoleOrders.event.id')" /></dd>
      <template v-if="event.causationId">
        <dt>{{ $t('consoleOrders.event.cause') }}</dt>
        <dd>
          <button
            v-if="cause"
            type="button"
            class="rounded text-primary hover:underline"
            @click="emit('select', cause.eventId)"
          >
            {{ cause.eventType }}
          </button>
          <CopyId v-else :id="event.causationId" whole :label="$t('consoleOrders.event.cause')" />
        </dd>
      </template>
      <dt>{{ $t('consoleOrders.event.trace') }}</dt>
      <dd>
        <CopyId v-if="event.traceId" :id="event.traceId" whole :label="$t('consoleOrders.event.trace')" />
        <span v-else class="text-muted">{{ $t('consoleOrders.event.noTrace') }}</span>
      </dd>
      <template v-if="event.lastError">
        <dt>{{ $t('consoleOrders.event.brokerSaid') }}</dt>
        <dd lang="en" class="text-error">{{ event.lastError }}</dd>
      </template>
    </DetailList>

    <h4 class="mt-5 mb-2 text-sm font-medium text-muted">{{ $t('consoleOrders.event.payload') }}</h4>
    <JsonView :text="event.payload" :label="$t('consoleOrders.event.payload')" />
  </section>
</template>
