import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import type { VariablesOf } from '@/graphql/tada'
import { usePagedList } from '@/graphql/usePagedList'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { ImportedOrdersQuery } from './documents'

/** A page of imported orders. It is empty without a filter, and for staff who may not run the search. */
export function useImportedOrders(filter: () => VariablesOf<typeof ImportedOrdersQuery> | null) {
  const { can } = useSession()
  const isRefused = computed(() => Boolean(filter()?.q?.includes('@')) && !can('CUSTOMERS_READ'))
  const pause = computed(() => !filter() || !can('ORDERS_READ') || isRefused.value)
  const variables = computed(() => filter() ?? { first: 1 })
  const { data, error, fetching, refresh } = useFreshQuery({ query: ImportedOrdersQuery, variables, pause })
  const { nodes: orders, next } = usePagedList(() => (pause.value ? undefined : data.value?.importedOrders))
  return { filter: variables, orders, next, isRefused, error: computed(() => (pause.value ? undefined : error.value)), fetching, refresh }
}

export type ImportedOrders = ReturnType<typeof useImportedOrders>
