<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import DataTable from '../parts/lists/DataTable.vue'
import { useTimes } from '../parts/time/useTimes'
import DeliveryTag from './DeliveryTag.vue'
import type { SagaEvent } from './useOrders'

/** The chart's events as a table. */
defineProps<{ events: readonly SagaEvent[]; selected: string | null }>()
const emit = defineEmits<{ select: [eventId: string] }>()
const { t } = useI18n()
const { clock, duration } = useTimes()

const columns = computed(() => [
  { id: 'at', header: t('consoleOrders.event.at') },
  { id: 'event', header: t('consoleOrders.event.name') },
  { id: 'deliveries', header: t('consoleOrders.event.handled'), class: 'w-full' },
])
</script>

<template>
  <DataTable
    :rows="events"
    :columns="columns"
    :label="$t('consoleOrders.event.list')"
    :row-key="(event: SagaEvent) => event.eventId"
    :empty="{ title: $t('consoleOrders.event.none') }"
  >
    <template #at="{ row }">
      <span class="figures text-muted">{{ clock(row.recordedAt) }}</span>
    </template>
    <template #event="{ row }">
      <button
        type="button"
        class="rounded text-left font-medium hover:underline"
        :class="row.eventId === selected ? 'text-primary' : 'text-highlighted'"
        :aria-pressed="row.eventId === selected"
        @click="emit('select', row.eventId)"
      >
        {{ row.eventType }}
      </button>
      <span class="ml-2 text-muted">{{ row.service }}</span>
    </template>
    <template #deliveries="{ row }">
      <ul class="flex flex-wrap gap-x-5 gap-y-1">
        <li v-for="delivery in row.deliveries" :key="delivery.queue" class="flex items-center gap-1.5">
          <span class="text-toned">{{ delivery.service }}</span>
          <DeliveryTag v-if="delivery.outcome !== 'applied'" :outcome="delivery.outcome" />
          <span v-if="delivery.delayMs !== null" class="figures text-muted">{{ duration(delivery.delayMs) }}</span>
          <span v-if="delivery.attempts > 1" class="figures text-warning">×{{ delivery.attempts }}</span>
        </li>
      </ul>
    </template>
  </DataTable>
</template>
