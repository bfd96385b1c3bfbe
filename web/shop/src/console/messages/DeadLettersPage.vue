<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import ActList from '../parts/audit/ActList.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import ListPage from '../parts/lists/ListPage.vue'
import RowLink from '../parts/lists/RowLink.vue'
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

const PER_PAGE = 50
const LATEST_ACTS = 5

const { can } = useSession()
const { t } = useI18n()
const { filters, paging, picked, typed } = useFilters('queue', 'about')
const { queues, refresh: refreshHealth } = useHealth()
const { list, total, unreachable, isCurrent } = useDeadLetters(() => ({
  first: PER_PAGE,
  after: paging.after,
  queue: filters.value.queue || null,
  about: filters.value.about || null,
}))

const lately = useAuditLog(LATEST_ACTS)

const columns = computed(() => [
  { id: 'select', header: t('consoleMessages.select'), class: 'w-0', hidden: !can('SYSTEM_WRITE') },
  { id: 'event', header: t('consoleMessages.event') },
  { id: 'reason', header: t('consoleMessages.reason'), class: 'w-full max-sm:hidden' },
  { id: 'attempts', header: t('consoleMessages.attempts'), numeric: true, class: 'max-md:hidden' },
  { id: 'deadAt', header: t('consoleMessages.deadAt'), numeric: true, class: 'max-sm:hidden' },
])

const selection = computed(() => ({
  all: t('consoleMessages.selectAll'),
  one: ({ eventType, id }: (typeof list.rows)[number]) => t('consoleMessages.selectOne', { event: eventType ?? id }),
}))
const selected = ref<readonly string[]>([])
const chosen = computed(() => list.rows.filter(({ id }) => selected.value.includes(id)))
watch(
  () => list.rows,
  () => (selected.value = chosen.value.map(({ id }) => id)),
)

/** All dead letters of the shown queue, or of every queue that has some. */
const everything = computed((): Batch[] => {
  const isMeant = ({ name, deadLetters }: { name: string; deadLetters: number }) =>
    filters.value.queue ? name === filters.value.queue : deadLetters > 0
  return queues.value.filter(isMeant).map(({ service, name }) => ({ service, queue: name, all: true }))
})
/** The selected dead letters, or else the search results. Without either, all dead letters. */
const named = computed(() => {
  if (chosen.value.length > 0) return chosen.value
  return filters.value.about ? list.rows : []
})
const batches = computed(() => (named.value.length > 0 ? batchesOf(named.value) : everything.value))
/** While a new filter loads, the list still shows the previous results, which must not be acted on. */
const mayDispose = computed(() => isCurrent.value && batches.value.length > 0)

const disposal = shallowRef<'replay' | 'discard' | null>(null)

function finish() {
  selected.value = []
  void list.refresh()
  void lately.refresh()
  void refreshHealth()
}
</script>

<template>
  <ListPage
    v-model:selected="selected"
    :title="$t('console.system')"
    :text="$t('consoleMessages.dead.lead')"
    :list="list"
    :paging="paging"
    :columns="columns"
    :label="$t('consoleMessages.dead.title')"
    :empty="{
      title: filters.about ? $t('consoleMessages.dead.noneFound') : $t('consoleMessages.dead.none'),
      text: filters.about ? undefined : $t('consoleMessages.dead.noneText'),
    }"
    :selection="selection"
  >
    <template #above>
      <MessageTabs current="dead" />
      <div class="mb-4 flex flex-wrap items-center gap-3">
        <SearchBox v-model="typed.about" :label="$t('consoleMessages.dead.search')" class="w-full sm:w-80" />
        <QueueSelect v-model="picked.queue" :queues="queues" class="w-full sm:w-auto" />
        <div v-if="list.rows.length > 0 && can('SYSTEM_WRITE')" class="flex gap-2 sm:ml-auto">
          <UButton icon="i-lucide-rotate-cw" :disabled="!mayDispose" @click="disposal = 'replay'">
            {{ named.length > 0 ? $t('consoleMessages.replay.some', named.length) : $t('consoleMessages.replay.all') }}
          </UButton>
          <SecondaryButton icon="i-lucide-trash-2" :disabled="!mayDispose" @click="disposal = 'discard'">
            {{
              named.length > 0 ? $t('consoleMessages.discard.some', named.length) : $t('consoleMessages.discard.all')
            }}
          </SecondaryButton>
        </div>
      </div>

      <p v-if="unreachable.length > 0" class="mb-4 flex items-center gap-2 text-sm text-warning" role="status">
        <UIcon name="i-lucide-triangle-alert" class="size-4 shrink-0" />
        {{ $t('consoleMessages.unreachable', { services: unreachable.join(', ') }) }}
      </p>
    </template>
    <template #event="{ row }">
      <RowLink :to="{ name: 'console-dead-letter', params: { service: row.service, queue: row.queue, id: row.id } }">
        {{ row.eventType ?? $t('consoleMessages.unreadable') }}
      </RowLink>
      <p class="mt-0.5 text-xs text-muted">{{ row.queue }}</p>
      <p lang="en" class="mt-0.5 text-xs whitespace-normal text-error sm:hidden">{{ row.reason }}</p>
    </template>
    <template #reason="{ row }">
      <span lang="en" class="line-clamp-2 min-w-48 whitespace-normal text-error">{{ row.reason }}</span>
    </template>
    <template #attempts="{ row }">{{ row.attempts }}</template>
    <template #deadAt="{ row }"><TimeText :at="row.deadAt" class="text-muted" /></template>
    <template #below>
      <p v-if="total > list.rows.length" class="mt-3 text-sm text-muted">
        {{ $t('consoleMessages.dead.shown', { shown: list.rows.length, total }) }}
      </p>
    </template>
  </ListPage>
  <section v-if="lately.rows.length > 0 && !list.error" class="mt-10 max-w-prose">
    <SectionHead :title="$t('consoleMessages.audit.lately')">
      <RouterLink :to="{ name: 'console-audit' }" class="text-sm text-primary hover:underline">
        {{ $t('consoleMessages.audit.title') }}
      </RouterLink>
    </SectionHead>
    <ActList :acts="lately.rows" />
  </section>
  <DisposeDialog v-if="disposal" :disposal="disposal" :batches="batches" @done="finish" @close="disposal = null" />
</template>
