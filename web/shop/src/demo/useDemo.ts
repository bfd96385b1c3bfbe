import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { DemoQuery } from './documents'

/** The demo's logins; null in other shops and while loading. */
export function useDemo() {
  const { data, error, fetching, executeQuery } = useQuery({ query: DemoQuery })
  return {
    demo: computed(() => data.value?.demo ?? null),
    error,
    fetching,
    retry: () => executeQuery({ requestPolicy: 'network-only' }),
  }
}
