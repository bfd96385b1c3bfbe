<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/ui/useFormat'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import ListPage from '../parts/lists/ListPage.vue'
import { useList } from '../parts/lists/useList'
import { ImportedSalesQuery } from './documents'
import type { ImportedSalesRow } from './documents'

/** The old shop's sales per currency: in total, then by month. */
const EVERY_MS = 300_000

const { t } = useI18n()
const { formatDate, money, number } = useFormat()
const query = usePolledQuery({ query: ImportedSalesQuery }, EVERY_MS)
const list = useList(query, ({ importedOrderReport: { totals, months } }) => [...totals, ...months])
const columns = computed(() =>
  ['month', 'orders', 'total', 'paidOrders', 'refunded', 'net'].map((id) => ({
    id,
    header: t(`consoleImportedOrders.sales.${id}`),
    numeric: id !== 'month',
  })),
)
</script>

<template>
  <ListPage
    :list="list"
    :columns="columns"
    :label="$t('consoleImportedOrders.sales.title')"
    :row-key="(row: ImportedSalesRow) => `${row.month} ${row.total.currencyCode}`"
    :empty="{ title: $t('consoleImportedOrders.none') }"
  >
    <template #month="{ row }">
      <template v-if="row.month">
        {{ formatDate(row.month, { month: 'long', year: 'numeric', timeZone: 'UTC' }) }}
      </template>
      <strong v-else class="font-semibold text-highlighted">{{ $t('consoleImportedOrders.sales.allTime') }}</strong>
    </template>
    <template #orders="{ row }">{{ number(row.orders) }}</template>
    <template #total="{ row }">{{ money(row.total) }}</template>
    <template #paidOrders="{ row }">{{ number(row.paidOrders) }}</template>
    <template #refunded="{ row }">{{ money(row.refunded) }}</template>
    <template #net="{ row }">
      <span class="font-medium text-highlighted">{{ money(row.net) }}</span>
    </template>
  </ListPage>
</template>
