<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import FaultNotice from '@/ui/FaultNotice.vue'
import SelectField from '@/ui/SelectField.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import { useFilters } from '../parts/lists/useFilters'
import MessageTabs from './MessageTabs.vue'
import OutboxEventDialog from './OutboxEventDialog.vue'
import OutboxStanding from './OutboxStanding.vue'
import UnsentEvents from './UnsentEvents.vue'
import { useOutbox } from './useMessages'
import type { UnsentEvent } from './useMessages'

const PER_PAGE = 25
const STATUSES = ['PENDING', 'FAILED'] as const

const { t } = useI18n()
const { filters, paging, change } = useFilters('status', 'service')
const status = computed(() => STATUSES.find((candidate) => candidate === filters.value.status) ?? null)
const { outboxes, events, nextCursor, error, fetching, retry } = useOutbox(() => ({
  first: PER_PAGE,
  after: paging.after,
  service: filters.value.service || null,
  status: status.value,
}))
/** Whether a filter may hide events. */
const isNarrowed = computed(() => Object.values(filters.value).some((value) => value !== ''))
const asked = shallowRef<{ act: 'retry' | 'discard'; event: UnsentEvent } | null>(null)

const states = computed(() => [
  { value: '', text: t('console.all') },
  { value: 'PENDING', text: t('consoleMessages.outbox.waiting') },
  { value: 'FAILED', text: t('consoleMessages.outbox.failed') },
])
/** The chosen service is always listed, so that it can be deselected. */
const services = computed(() => {
  const names = new Set([...outboxes.value.map(({ service }) => service), filters.value.service])
  names.delete('')
  return [
    { value: '', text: t('consoleMessages.everyService') },
    ...[...names].map((name) => ({ value: name, text: name })),
  ]
})
</script>

<template>
  <PageHead :title="$t('console.system')" :text="$t('consoleMessages.outbox.lead')" />
  <MessageTabs current="outbox" />
  <LoadingLines v-if="fetching && outboxes.length === 0" :count="6" />
  <template v-else>
    <OutboxStanding v-if="outboxes.length > 0" :outboxes="outboxes" />
    <div class="mt-8 mb-2 flex flex-wrap items-center gap-3">
      <h2 class="w-full font-semibold text-highlighted sm:mr-auto sm:w-auto">
        {{ $t('consoleMessages.outbox.unsent') }}
      </h2>
      <SelectField
        label-hidden
        :label="$t('consoleMessages.outbox.state')"
        :options="states"
        :model-value="filters.status"
        @update:model-value="change({ status: $event })"
      />
      <SelectField
        label-hidden
        :label="$t('consoleMessages.service')"
        :options="services"
        :model-value="filters.service"
        @update:model-value="change({ service: $event })"
      />
    </div>
    <FaultNotice v-if="error" :fault="error" @retry="retry" />
    <UnsentEvents
      v-else-if="events.length > 0"
      :events="events"
      @retry="asked = { act: 'retry', event: $event }"
      @discard="asked = { act: 'discard', event: $event }"
    />
    <p v-else class="border-t border-default py-10 text-muted">
      {{ $t(isNarrowed ? 'consoleMessages.outbox.noneSuch' : 'consoleMessages.outbox.none') }}
    </p>
    <PageTurner :paging="paging" :next="error ? null : nextCursor" />
  </template>
  <OutboxEventDialog v-if="asked" v-bind="asked" @done="retry" @close="asked = null" />
</template>
