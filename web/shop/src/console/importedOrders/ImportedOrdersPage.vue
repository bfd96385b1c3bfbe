<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import PageHead from '../parts/layout/PageHead.vue'
import ListPage from '../parts/lists/ListPage.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useMayOpen } from '../parts/access/useMayOpen'
import ImportedOrderTable from './ImportedOrderTable.vue'
import ImportedSales from './ImportedSales.vue'
import { useImportedOrders } from './useImportedOrders'

const PER_PAGE = 25
const MOVE = { name: 'console-move' }

const { t } = useI18n()
const { can } = useSession()
const mayOpen = useMayOpen()
const { filters, paging, typed } = useFilters('tab', 'q', 'customer')
const { orders, next, isRefused, error, fetching, refresh } = useImportedOrders(() => {
  const { q, customer } = filters.value
  return { first: PER_PAGE, after: paging.after, q: q || null, customerId: customer || null }
})
const tabs = computed(() => [
  { value: '', text: t('console.orders'), to: { query: {} } },
  { value: 'sales', text: t('consoleImportedOrders.sales.title'), to: { query: { tab: 'sales' } } },
])
</script>

<template>
  <PageHead
    :title="$t('consoleImportedOrders.title')"
    :text="$t('consoleImportedOrders.lead')"
    :up="
      filters.customer
        ? { to: { name: 'console-customer', params: { id: filters.customer } }, text: $t('consoleCustomers.customer') }
        : undefined
    "
  >
    <SecondaryButton v-if="mayOpen(MOVE)" :to="MOVE">{{ $t('consoleMove.title') }}</SecondaryButton>
  </PageHead>
  <FilterTabs
    v-if="!filters.customer && can('REPORTS_READ')"
    :tabs="tabs"
    :current="filters.tab"
    :label="$t('consoleImportedOrders.title')"
    class="mb-4"
  />
  <ImportedSales v-if="filters.tab === 'sales' && can('REPORTS_READ')" />
  <ListPage v-else :list="{ rows: orders, next, error, fetching, refresh }" :paging="paging">
    <template #above><SearchBox v-model="typed.q" :label="$t('consoleImportedOrders.search')" class="mb-4" /></template>
    <template #table>
      <ImportedOrderTable
        :orders="orders"
        :fetching="fetching"
        :empty-text="isRefused ? $t('consoleOrders.noEmailSearch') : undefined"
      />
    </template>
  </ListPage>
</template>
