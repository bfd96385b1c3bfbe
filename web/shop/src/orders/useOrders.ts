import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import type { ResultOf } from '@/graphql/tada'
import { usePagedList } from '@/graphql/usePagedList'
import { OrdersQuery } from './documents'
import { readListState } from './listState'

export type OrderSummary = ResultOf<typeof OrdersQuery>['orders']['edges'][number]['node']

const PER_PAGE = 12

/** A page of the visitor's orders, selected by the URL. */
export function useOrders() {
  const route = useRoute()
  const state = computed(() => readListState(route.query))
  const { data, error, fetching, executeQuery } = useQuery({
    query: OrdersQuery,
    variables: computed(() => ({
      first: PER_PAGE,
      after: state.value.after || null,
      status: state.value.status,
    })),
    requestPolicy: 'cache-and-network',
  })
  const { nodes: orders, next } = usePagedList(() => data.value?.orders)
  return {
    state,
    orders,
    next,
    error,
    fetching,
    retry: () => executeQuery({ requestPolicy: 'network-only' }),
  }
}
