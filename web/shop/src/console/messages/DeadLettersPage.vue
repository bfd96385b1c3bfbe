<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import ActList from '../parts/audit/ActList.vue'
import DataTable from '../parts/lists/DataTable.vue'
import PageHead from '../parts/layout/PageHead.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import TimeText from '../parts/time/TimeText.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useHealth } from '../useHealth'
import DisposeDialog from './DisposeDialog.vue'
import MessageTabs from './MessageTabs.vue'
import QueueSelect from './QueueSelect.vue'
import { batchesOf } from './rounds'
import type { Batch } from './rounds'
import { useAuditLog, useDeadLetters } from './useMessages'
import type { DeadLetterRow } from './useMessages'

const PER_PAGE = 50
const LATEST_ACTS = 5

const { can } = useSession()
const { t } = useI18n()
const { filters, paging, change, retype } = useFilters('queue', 'about')
const { queues, refresh: refreshHealth } = useHealth()
const { deadLetters, total, nextCursor, unreachable, isCurrent, error, fetching, retry } = useDeadLetters(() => ({
  first: PER_PAGE,
  after: paging.after,
  queue: filters.value.queue || null,
  about: filters.value.about || null,
}))

const { acts: lately, retry: readLately } = useAuditLog(LATEST_ACTS)

const columns = computed(() => [
  ...(can('SYSTEM_WRITE') ? [{ id: 'select', header: t('consoleMessages.select'), class: 'w-0' }] : []),
  { id: 'event', header: t('consoleMessages.event') },
  { id: 'reason', header: t('consoleMessages.reason'), class: 'w-full max-sm:hidden' },
  { id: 'attempts', header: t('consoleMessages.attempts'), numeric: true, class: 'max-md:hidden' },
  { id: 'deadAt', header: t('consoleMessages.deadAt'), numeric: true, class: 'max-sm:hidden' },
])

const selected = ref(new Set<string>())
watch(deadLetters, (now) => {
  const present = new Set(now.map((deadLetter) => deadLetter.id))
  selected.value = new Set([...selected.value].filter((id) => present.has(id)))
})
const chosen = computed(() => deadLetters.value.filter((deadLetter) => selected.value.has(deadLetter.id)))
const allChosen = computed(() => deadLetters.value.length > 0 && chosen.value.length === deadLetters.value.length)

function toggle(deadLetter: DeadLetterRow, isOn: boolean) {
  const next = new Set(selected.value)
  if (isOn) next.add(deadLetter.id)
  else next.delete(deadLetter.id)
  selected.value = next
}

const toggleAll = (isOn: boolean) =>
  (selected.value = new Set(isOn ? deadLetters.value.map((deadLetter) => deadLetter.id) : []))

/** All dead letters of the shown queue, or of every queue that has some. */
const everything = computed((): Batch[] => {
  const isMeant = ({ name, deadLetters }: { name: string; deadLetters: number }) =>
    filters.value.queue ? name === filters.value.queue : deadLetters > 0
  return queues.value.filter(isMeant).map(({ service, name }) => ({ service, queue: name, all: true }))
})
/** The selected dead letters, or else the search results. Without either, all dead letters. */
const named = computed(() => {
  if (chosen.value.length > 0) return chosen.value
  return filters.value.about ? deadLetters.value : []
})
const batches = computed(() => (named.value.length > 0 ? batchesOf(named.value) : everything.value))
/** While a new filter loads, the list still shows the previous results, which must not be acted on. */
const mayDispose = computed(() => isCurrent.value && batches.value.length > 0)

const disposal = shallowRef<'replay' | 'discard' | null>(null)

function finish() {
  selected.value = new Set()
  void retry()
  void readLately()
  void refreshHealth()
}
</script>

<template>
  <PageHead :title="$t('console.system')" :text="$t('consoleMessages.dead.lead')" />
  <MessageTabs current="dead" />
  <div class="mb-4 flex flex-wrap items-center gap-3">
    <SearchBox
      :model-value="filters.about"
      :label="$t('consoleMessages.dead.search')"
      class="w-full sm:w-80"
      @update:model-value="retype({ about: $event })"
    />
    <QueueSelect
      :queues="queues"
      :model-value="filters.queue"
      class="w-full sm:w-auto"
      @update:model-value="change({ queue: $event })"
    />
    <div v-if="deadLetters.length > 0 && can('SYSTEM_WRITE')" class="flex gap-2 sm:ml-auto">
      <UButton icon="i-lucide-rotate-cw" :disabled="!mayDispose" @click="disposal = 'replay'">
        {{ named.length > 0 ? $t('consoleMessages.replay.some', named.length) : $t('consoleMessages.replay.all') }}
      </UButton>
      <UButton
        color="neutral"
        variant="outline"
        icon="i-lucide-trash-2"
        :disabled="!mayDispose"
        @click="disposal = 'discard'"
      >
        {{ named.length > 0 ? $t('consoleMessages.discard.some', named.length) : $t('consoleMessages.discard.all') }}
      </UButton>
    </div>
  </div>

  <p v-if="unreachable.length > 0" class="mb-4 flex items-center gap-2 text-sm text-warning" role="status">
    <UIcon name="i-lucide-triangle-alert" class="size-4 shrink-0" />
    {{ $t('consoleMessages.unreachable', { services: unreachable.join(', ') }) }}
  </p>
  <FaultNotice v-if="error" :fault="error" @retry="retry" />
  <template v-else>
    <DataTable
      :rows="deadLetters"
      :columns="columns"
      :label="$t('consoleMessages.dead.title')"
      :row-key="(deadLetter: DeadLetterRow) => deadLetter.id"
      :fetching="fetching"
      :empty="{
        title: filters.about ? $t('consoleMessages.dead.noneFound') : $t('consoleMessages.dead.none'),
        text: filters.about ? undefined : $t('consoleMessages.dead.noneText'),
      }"
    >
      <template #select-head>
        <UCheckbox
          :model-value="allChosen ? true : chosen.length > 0 ? 'indeterminate' : false"
          :aria-label="$t('consoleMessages.selectAll')"
          @update:model-value="toggleAll($event === true)"
        />
      </template>
      <template #select="{ row }">
        <UCheckbox
          class="relative z-10"
          :model-value="selected.has(row.id)"
          :aria-label="$t('consoleMessages.selectOne', { event: row.eventType ?? row.id })"
          @update:model-value="toggle(row, $event === true)"
        />
      </template>
      <template #event="{ row }">
        <RouterLink
          :to="{ name: 'console-dead-letter', params: { service: row.service, queue: row.queue, id: row.id } }"
          class="font-medium text-highlighted after:absolute after:inset-0 hover:underline"
        >
          {{ row.eventType ?? $t('consoleMessages.unreadable') }}
        </RouterLink>
        <p class="mt-0.5 text-xs text-muted">{{ row.queue }}</p>
        <p lang="en" class="mt-0.5 text-xs whitespace-normal text-error sm:hidden">{{ row.reason }}</p>
      </template>
      <template #reason="{ row }">
        <span lang="en" class="line-clamp-2 min-w-48 whitespace-normal text-error">{{ row.reason }}</span>
      </template>
      <template #attempts="{ row }">{{ row.attempts }}</template>
      <template #deadAt="{ row }"><TimeText :at="row.deadAt" class="text-muted" /></template>
    </DataTable>
    <p v-if="total > deadLetters.length" class="mt-3 text-sm text-muted">
      {{ $t('consoleMessages.dead.shown', { shown: deadLetters.length, total }) }}
    </p>
    <PageTurner :paging="paging" :next="nextCursor" />
    <section v-if="lately.length > 0" class="mt-10 max-w-prose">
      <SectionHead :title="$t('consoleMessages.audit.lately')">
        <RouterLink :to="{ name: 'console-audit' }" class="text-sm text-primary hover:underline">
          {{ $t('consoleMessages.audit.title') }}
        </RouterLink>
      </SectionHead>
      <ActList :acts="lately" />
    </section>
  </template>
  <DisposeDialog v-if="disposal" :disposal="disposal" :batches="batches" @done="finish" @close="disposal = null" />
</template>
