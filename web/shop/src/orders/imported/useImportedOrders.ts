import { useQuery } from '@urql/vue'
import { computed, reactive, ref } from 'vue'
import { useOlderPages } from '../useOlderPages'
import { MyImportedOrdersQuery } from './documents'

/** The visitor's orders from the shop's previous software. */
export function useImportedOrders() {
  const after = ref<string | null>(null)
  const { data, error, fetching, executeQuery } = useQuery({
    query: MyImportedOrdersQuery,
    variables: computed(() => ({ after: after.value })),
    requestPolicy: 'cache-and-network',
  })
  return reactive({
    ...useOlderPages(() => data.value?.myImportedOrders, after),
    error,
    fetching,
    retry: () => void executeQuery({ requestPolicy: 'network-only' }),
  })
}
