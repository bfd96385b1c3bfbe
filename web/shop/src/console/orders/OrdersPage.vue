<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import FilterTabs from '../parts/FilterTabs.vue'
import PageHead from '../parts/PageHead.vue'
import SearchBox from '../parts/SearchBox.vue'
import { useFilters } from '../parts/useFilters'
import { useHealth } from '../useHealth'
import DayFilter from './DayFilter.vue'
import OrderExport from './OrderExport.vue'
import OrderList from './OrderList.vue'
import { ORDER_STATUSES } from './outcomes'
import RefundsDueTable from './RefundsDueTable.vue'
import StuckTable from './StuckTable.vue'

const { can } = useSession()
const { t } = useI18n()
const { filters, withChanges, change, retype } = useFilters('status', 'q', 'from', 'to', 'awaitingPayment')
const { stuck, stuckText } = useHealth()

const AWAITING = 'AWAITING_PAYMENT'
const current = computed(() => (filters.value.awaitingPayment === 'true' ? AWAITING : filters.value.status))
const isStuck = computed(() => filters.value.status === 'STUCK' && can('SYSTEM_READ'))
const isRefundDue = computed(() => filters.value.status === 'REFUND_DUE' && can('REFUNDS_READ'))
const isFilterable = computed(() => !isStuck.value && !isRefundDue.value)
const isSearchRefused = computed(() => filters.value.q.includes('@') && !can('CUSTOMERS_READ'))

/** A search clears the status and date filters. */
const search = (q: string) => retype(q ? { q, status: '', awaitingPayment: '', from: '', to: '' } : { q })

const allTabs = computed(() => [
  ...['', AWAITING, ...ORDER_STATUSES].map((value) => ({
    value,
    text: value ? t(`consoleOrders.status.${value}`) : t('console.all'),
    to: withChanges(value === AWAITING ? { status: '', awaitingPayment: 'true' } : { status: value, awaitingPayment: '' }),
  })),
  { value: 'REFUND_DUE', text: t('consoleOverview.tasks.refunds'), to: withChanges({ status: 'REFUND_DUE', awaitingPayment: '', q: '', from: '', to: '' }) },
  {
    value: 'STUCK',
    text: t('consoleOrders.status.STUCK'),
    // The list of stuck orders has no other filters.
    to: withChanges({ status: 'STUCK', awaitingPayment: '', q: '', from: '', to: '' }),
    count: stuck.value > 0 ? stuckText.value : 0,
  },
])
const tabs = computed(() =>
  allTabs.value.filter(({ value }) => (value !== 'STUCK' || can('SYSTEM_READ')) && (value !== 'REFUND_DUE' || can('REFUNDS_READ'))),
)
</script>

<template>
  <PageHead :title="$t('console.orders')" :text="$t('consoleOrders.lead')">
    <OrderExport v-if="isFilterable" :from="filters.from" :to="filters.to" />
  </PageHead>
  <div v-if="isFilterable" class="mb-4 flex flex-wrap items-center gap-3">
    <SearchBox
      :model-value="filters.q"
      :label="$t(can('CUSTOMERS_READ') ? 'consoleOrders.search' : 'consoleOrders.searchWithoutEmail')"
      class="w-full sm:w-96"
      @update:model-value="search"
    />
    <DayFilter :from="filters.from" :to="filters.to" @change="change" />
  </div>
  <FilterTabs :tabs="tabs" :current="current" :label="$t('consoleOrders.filter')" class="mb-5" />
  <StuckTable v-if="isStuck" />
  <RefundsDueTable v-else-if="isRefundDue" />
  <p v-else-if="isSearchRefused" role="status" class="border-t border-default py-10 text-muted">{{ $t('consoleOrders.noEmailSearch') }}</p>
  <OrderList v-else />
</template>
