<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import DataTable from '../parts/lists/DataTable.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { useHealth } from '../useHealth'
import HealthTiles from './HealthTiles.vue'
import MessageTabs from './MessageTabs.vue'

const { t } = useI18n()
const { queues, error, fetching, refresh } = useHealth()

type Queue = (typeof queues.value)[number]

const columns = computed(() => [
  { id: 'queue', header: t('consoleMessages.queue'), class: 'w-full' },
  { id: 'ready', header: t('consoleMessages.queues.ready'), numeric: true },
  {
    id: 'inFlight',
    header: t('consoleMessages.queues.inFlight'),
    numeric: true,
    class: 'whitespace-nowrap max-sm:hidden',
  },
  { id: 'delayed', header: t('consoleMessages.queues.delayed'), numeric: true, class: 'max-sm:hidden' },
  { id: 'dead', header: t('consoleMessages.queues.dead'), numeric: true },
])

/** A figure that the broker does not report is unknown, not zero. */
const figure = (count: number | null) => count ?? '–'
</script>

<template>
  <PageHead :title="$t('console.system')" :text="$t('consoleMessages.queues.lead')" />
  <MessageTabs current="queues" />
  <HealthTiles class="mb-6" />
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <DataTable
    v-else
    :rows="queues"
    :columns="columns"
    :label="$t('consoleMessages.queues.title')"
    :row-key="(queue: Queue) => queue.name"
    :fetching="fetching"
    :empty="{ title: $t('consoleMessages.queues.none') }"
  >
    <template #queue="{ row }">
      <span class="font-medium text-highlighted max-sm:hidden">{{ row.service }}</span>
      {{ ' ' }}
      <span class="text-default sm:ml-3 sm:text-muted">{{ row.name }}</span>
    </template>
    <template #ready="{ row }">{{ figure(row.ready) }}</template>
    <template #inFlight="{ row }">{{ figure(row.inFlight) }}</template>
    <template #delayed="{ row }">{{ figure(row.delayed) }}</template>
    <template #dead="{ row }">
      <RouterLink
        v-if="row.deadLetters > 0"
        :to="{ name: 'console-dead', query: { queue: row.name } }"
        class="font-semibold text-error hover:underline"
      >
        {{ row.deadLetters }}
      </RouterLink>
      <span v-else class="text-muted">0</span>
    </template>
  </DataTable>
</template>
