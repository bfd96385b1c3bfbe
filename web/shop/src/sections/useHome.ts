import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { HomeQuery } from './documents'

export function useHome() {
  const { data, error, executeQuery } = useQuery({ query: HomeQuery, requestPolicy: 'cache-and-network' })
  return {
    /** Undefined until they are loaded. */
    sections: computed(() => data.value?.sections),
    /** The shop has no products, not even sold-out ones. */
    isEmpty: computed(() => data.value?.products.edges.length === 0),
    error,
    retry: () => executeQuery({ requestPolicy: 'network-only' }),
  }
}
