import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { useLacks } from '../parts/access/useLacks'
import { CorrelatedOrderQuery } from './documents'

/** The id of the order that has a correlation id, if there is one and the user may read it. */
export function useCorrelatedOrder(id: () => string) {
  const variables = computed(() => ({ id: id() }))
  const { data } = useQuery({ query: CorrelatedOrderQuery, variables, pause: useLacks('ORDERS_READ'), requestPolicy: 'cache-and-network' })
  return computed(() => data.value?.orders.edges[0]?.node.id)
}
