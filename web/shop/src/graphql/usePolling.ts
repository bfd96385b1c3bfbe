import type { UseQueryResponse } from '@urql/vue'
import type { AnyVariables } from '@urql/core'
import { useIntervalFn } from '@vueuse/core'
import type { UseIntervalFnOptions } from '@vueuse/core'
import type { MaybeRefOrGetter } from 'vue'

/**
 * Refetches a query at an interval, unless a request is in flight. Refetching would cancel it, so a server that is
 * slower than the interval would never get a response through.
 */
export function usePolling<Data, Variables extends AnyVariables>(
  query: Pick<UseQueryResponse<Data, Variables>, 'fetching' | 'stale' | 'executeQuery'>,
  everyMs: MaybeRefOrGetter<number>,
  options?: UseIntervalFnOptions,
) {
  function poll() {
    // Cached data is stale until the server has responded.
    if (query.fetching.value || query.stale.value) return
    void query.executeQuery({ requestPolicy: 'network-only' })
  }
  return useIntervalFn(poll, everyMs, options)
}
