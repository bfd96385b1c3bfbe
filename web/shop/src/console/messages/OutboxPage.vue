<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import ListPage from '../parts/lists/ListPage.vue'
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
const { filters, paging, picked } = useFilters('status', 'service')
const status = computed(() => STATUSES.find((candidate) => candidate === filters.value.status) ?? null)
const { outboxes, list } = useOutbox(() => ({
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
  <LoadingLines v-if="list.fetching && outboxes.length === 0" :count="6" />
  <template v-else>
    <OutboxStanding v-if="outboxes.length > 0" :outboxes="outboxes" />
    <div class="mt-8 mb-2 flex flex-wrap items-center gap-3">
      <h2 class="w-full font-semibold text-highlighted sm:mr-auto sm:w-auto">
        {{ $t('consoleMessages.outbox.unsent') }}
      </h2>
      <SelectField v-model="picked.status" label-hidden :label="$t('consoleMessages.outbox.state')" :options="states" />
      <SelectField v-model="picked.service" label-hidden :label="$t('consoleMessages.service')" :options="services" />
    </div>
    <ListPage
      :list="list"
      :paging="paging"
      :empty="$t(isNarrowed ? 'consoleMessages.outbox.noneSuch' : 'consoleMessages.outbox.none')"
    >
      <UnsentEvents
        :events="list.rows"
        @retry="asked = { act: 'retry', event: $event }"
        @discard="asked = { act: 'discard', event: $event }"
      />
    </ListPage>
  </template>
  <OutboxEventDialog v-if="asked" v-bind="asked" @done="list.refresh" @close="asked = null" />
</template>
