<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import FaultNotice from '@/ui/FaultNotice.vue'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import DataTable from '../parts/lists/DataTable.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import TimeText from '../parts/time/TimeText.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useStuckSagas } from './useOrders'

/** Stuck orders, each with its pending compensations. */
defineProps<{ linksTo: 'console-order' | 'console-order-technical' }>()
const { t } = useI18n()
const { paging } = useFilters('status')

const PER_PAGE = 25
const { sagas, nextCursor, error, fetching, retry } = useStuckSagas(() => ({
  first: PER_PAGE,
  after: paging.after,
}))

const columns = computed(() => [
  { id: 'order', header: t('consoleOrders.order') },
  { id: 'pending', header: t('consoleOrders.pendingCompensation'), class: 'w-full' },
  { id: 'asked', header: t('consoleOrders.asked'), numeric: true, class: 'max-sm:hidden' },
  { id: 'since', header: t('consoleOrders.since'), numeric: true },
])
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="retry" />
  <DataTable
    v-else
    :rows="sagas"
    :columns="columns"
    :label="$t('consoleOrders.status.STUCK')"
    :row-key="(saga: (typeof sagas)[number]) => saga.id"
    :fetching="fetching"
    :empty="{ title: $t('consoleOrders.noneStuck.title'), text: $t('consoleOrders.noneStuck.text') }"
  >
    <template #order="{ row }">
      <ConsoleLink
        :to="{ name: linksTo, params: { id: row.orderId } }"
        class="font-mono text-[0.8125rem] font-medium whitespace-nowrap text-highlighted after:absolute after:inset-0 hover:underline"
      >
        {{ row.orderNumber }}
      </ConsoleLink>
    </template>
    <template #pending="{ row }">
      {{ row.owed.map((step) => $t(`consoleOrders.compensation.${step}`)).join(', ') }}
    </template>
    <template #asked="{ row }">{{ row.asked }}</template>
    <template #since="{ row }"><TimeText :at="row.updatedAt" class="text-muted" /></template>
  </DataTable>
  <PageTurner :paging="paging" :next="nextCursor" />
</template>
