<script setup lang="ts">
import ImportedMatches from '../importedOrders/ImportedMatches.vue'
import { useImportedOrders } from '../importedOrders/useImportedOrders'
import OrderTable from '../orders/OrderTable.vue'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import SectionHead from '../parts/layout/SectionHead.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useList } from '../parts/lists/useList'
import { CustomerOrdersQuery } from './documents'

const props = defineProps<{ id: string; hasImported: boolean }>()
const { paging } = useFilters()
const variables = () => ({ id: props.id, after: paging.after })
const list = useList(useFreshQuery({ query: CustomerOrdersQuery, variables }), (data) => data.orders)
const imported = useImportedOrders(() => (props.hasImported ? { first: 15, customerId: props.id } : null))
</script>

<template>
  <section v-if="list.error || list.rows.length > 0 || !hasImported">
    <SectionHead :title="$t('console.orders')" />
    <ListPage :list="list" :paging="paging" keep-rows-on-error>
      <template #table>
        <OrderTable :orders="list.rows" :fetching="list.fetching" :empty-text="$t('consoleCustomers.noOrders')" />
      </template>
    </ListPage>
  </section>
  <ImportedMatches :list="imported" />
</template>
