import type { AnyVariables } from '@urql/core'
import { useQuery } from '@urql/vue'
import type { UseQueryArgs } from '@urql/vue'

/** A query that asks the server once, and again on `refresh`. By default, a cached result shows until the response. */
export function useFreshQuery<Data, Variables extends AnyVariables>(args: UseQueryArgs<Data, Variables>) {
  const { data, error, fetching, stale, executeQuery } = useQuery({ requestPolicy: 'cache-and-network', ...args })
  return { data, error, fetching, stale, refresh: () => executeQuery({ requestPolicy: 'network-only' }) }
}
