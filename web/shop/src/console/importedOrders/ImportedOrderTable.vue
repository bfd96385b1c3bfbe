<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import PaymentStatusTag from '../orders/PaymentStatusTag.vue'
import DataTable from '../parts/lists/DataTable.vue'
import RowLink from '../parts/lists/RowLink.vue'
import type { ImportedOrderRow } from './documents'
import FulfillmentTag from './FulfillmentTag.vue'

defineProps<{ orders: readonly ImportedOrderRow[]; fetching?: boolean; emptyText?: string }>()
const { t } = useI18n()
const { formatDate } = useFormat()

const columns = computed(() => [
  { id: 'order', header: t('consoleOrders.order') },
  { id: 'date', header: t('consoleOrders.date') },
  { id: 'customer', header: t('consoleOrders.customer'), class: 'whitespace-normal wrap-anywhere' },
  { id: 'total', header: t('consoleOrders.total'), numeric: true },
  { id: 'payment', header: t('consoleOrders.payments.title'), class: '@max-xl:hidden' },
  { id: 'fulfillment', header: t('consoleOrders.fulfillment'), class: '@max-2xl:hidden' },
])
</script>

<template>
  <DataTable
    class="@container"
    :rows="orders"
    :columns="columns"
    :label="$t('consoleImportedOrders.title')"
    :fetching="fetching"
    :empty="{ title: $t('consoleImportedOrders.none'), text: emptyText }"
  >
    <template #order="{ row }">
      <RowLink :to="{ name: 'console-imported-order', params: { id: row.id } }" code>
        {{ row.number }}
      </RowLink>
    </template>
    <template #date="{ row }">
      <time :datetime="row.placedAt" class="text-muted">{{ formatDate(row.placedAt, { dateStyle: 'medium' }) }}</time>
    </template>
    <template #customer="{ row }">{{ row.customerName || row.email || '–' }}</template>
    <template #total="{ row }"><MoneyText :value="row.total" /></template>
    <template #payment="{ row }"><PaymentStatusTag :status="row.paymentStatus" /></template>
    <template #fulfillment="{ row }"><FulfillmentTag :order="row" /></template>
  </DataTable>
</template>
