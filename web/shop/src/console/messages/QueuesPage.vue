<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import ListPage from '../parts/lists/ListPage.vue'
import { useHealth } from '../useHealth'
import HealthTiles from './HealthTiles.vue'
import MessageTabs from './MessageTabs.vue'

const { t } = useI18n()
const { queues, error, fetching, refresh } = useHealth()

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
  <ListPage
    :title="$t('console.system')"
    :text="$t('consoleMessages.queues.lead')"
    :list="{ rows: queues, error, fetching, refresh }"
    :columns="columns"
    :label="$t('consoleMessages.queues.title')"
    :empty="{ title: $t('consoleMessages.queues.none') }"
    :row-key="(queue) => queue.name"
  >
    <template #above>
      <MessageTabs current="queues" />
      <HealthTiles class="mb-6" />
    </template>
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
  </ListPage>
</template>
