<script setup lang="ts">
import FaultNotice from '@/ui/FaultNotice.vue'
import ImportedMatches from '../importedOrders/ImportedMatches.vue'
import { useImportedOrders } from '../importedOrders/useImportedOrders'
import OrderTable from '../orders/OrderTable.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useCustomerOrders } from './useCustomers'

const props = defineProps<{ id: string; hasImported: boolean }>()
const { paging } = useFilters()
const { orders, next, error, fetching, retry } = useCustomerOrders(() => ({
  id: props.id,
  after: paging.after,
}))
const imported = useImportedOrders(() => (props.hasImported ? { first: 15, customerId: props.id } : null))
</script>

<template>
  <section v-if="error || orders.length > 0 || !hasImported">
    <SectionHead :title="$t('console.orders')" />
    <FaultNotice v-if="error && orders.length === 0" :fault="error" @retry="retry" />
    <OrderTable v-else :orders="orders" :fetching="fetching" :empty-text="$t('consoleCustomers.noOrders')" />
    <PageTurner :paging="paging" :next="next" />
  </section>
  <ImportedMatches :list="imported" />
</template>
