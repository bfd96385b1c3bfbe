<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import ExportStatus from '../parts/files/ExportStatus.vue'
import AttentionCount from '../parts/values/AttentionCount.vue'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useMayOpen } from '../parts/access/useMayOpen'
import { useHealth } from '../useHealth'
import TrackingImportDialog from './bulk/TrackingImportDialog.vue'
import { FILTER_NAMES, TABS, filterOf, listOf, switchTo } from './orderFilter'
import OrderFilters from './OrderFilters.vue'
import OrderList from './OrderList.vue'
import RefundsDueTable from './RefundsDueTable.vue'
import StuckTable from './StuckTable.vue'
import { useOrderExport } from './useOrderExport'
import { useQueueCounts } from './useOrders'

const { can } = useSession()
const { t } = useI18n()
const mayOpen = useMayOpen()
const { filters, withChanges } = useFilters(...FILTER_NAMES)
const { stuck, stuckText } = useHealth()
const { countOf, refresh: recount } = useQueueCounts()

const NEW_ORDER = { name: 'console-draft-new' }
const current = computed(() => listOf(filters.value))
const filter = computed(() => filterOf(filters.value))
const isStuck = computed(() => current.value === 'STUCK' && can('SYSTEM_READ'))
const isRefundDue = computed(() => current.value === 'REFUND_DUE' && can('REFUNDS_READ'))
const isFilterable = computed(() => !isStuck.value && !isRefundDue.value)
const isSearchRefused = computed(() => filters.value.q.includes('@') && !can('CUSTOMERS_READ'))
const tabs = computed(() =>
  TABS.filter((value) => value !== 'SHIPPING_PROBLEMS' || countOf(value) || value === current.value).map((value) => ({
    value,
    text: t(`consoleOrders.lists.${value}`),
    to: withChanges(switchTo(value)),
    count: countOf(value),
  })),
)

const isImporting = ref(false)
const list = useTemplateRef('list')
const { job, exportAll } = useOrderExport()
const more = computed(() => [
  isFilterable.value &&
    !isSearchRefused.value && {
      label: t('console.export.action'),
      icon: 'i-lucide-download',
      onSelect: () => exportAll(filter.value),
    },
  can('ORDERS_WRITE') && {
    label: t('consoleOrders.import.action'),
    icon: 'i-lucide-upload',
    onSelect: () => (isImporting.value = true),
  },
])
</script>

<template>
  <PageHead :title="$t('console.orders')" :more>
    <UButton v-if="mayOpen(NEW_ORDER)" :to="NEW_ORDER">{{ $t('consoleOrders.create') }}</UButton>
  </PageHead>
  <ExportStatus :job />
  <RouterLink
    v-if="stuck > 0 && !isStuck"
    :to="withChanges(switchTo('STUCK'))"
    class="mb-4 flex items-center gap-2 rounded border border-error p-3 text-sm font-medium text-highlighted hover:underline"
  >
    {{ $t('consoleOrders.lists.STUCK') }}
    <AttentionCount :count="stuckText" />
  </RouterLink>
  <FilterTabs :tabs="tabs" :current="current" :label="$t('consoleOrders.filter')" class="mb-4" />
  <OrderFilters :filterable="isFilterable" class="mb-4" />
  <StuckTable v-if="isStuck" links-to="console-order" />
  <RefundsDueTable v-else-if="isRefundDue" />
  <p v-else-if="isSearchRefused" role="status" class="border-t border-default py-10 text-muted">
    {{ $t('consoleOrders.noEmailSearch') }}
  </p>
  <OrderList v-else ref="list" :filter="filter" @shipped="recount()" />
  <TrackingImportDialog v-if="isImporting" @done="list?.afterShipping()" @close="isImporting = false" />
</template>
