import { useQuery } from '@urql/vue'
import type { UseQueryArgs } from '@urql/vue'
import type { AnyVariables, CombinedError } from '@urql/core'
import { useDocumentVisibility } from '@vueuse/core'
import { computed, readonly, shallowRef, toValue, watch } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import { usePolling } from '@/graphql/usePolling'

/**
 * Polls a query, except in a hidden tab, which refetches when it becomes visible. The last result stays during a
 * request and after a full or partial failure, which `latestError` reports. Only the field `dispensable` may fail
 * alone, and is then null. A paused query is never sent.
 */
export function usePolledQuery<Data, Variables extends AnyVariables>(
  args: UseQueryArgs<Data, Variables>,
  everyMs: MaybeRefOrGetter<number>,
  dispensable?: string,
) {
  const query = useQuery({ requestPolicy: 'cache-and-network', ...args })
  const visibility = useDocumentVisibility()
  const data = shallowRef<Data>()
  const readAt = shallowRef<Date>()
  const isCurrent = shallowRef(false)

  const isTolerable = ({ graphQLErrors }: CombinedError) =>
    dispensable !== undefined && graphQLErrors.every(({ path }) => path?.includes(dispensable))
  // urql would execute a paused query on request.
  const executeQuery: typeof query.executeQuery = (context) => (query.isPaused.value ? query : query.executeQuery(context))
  const refresh = () => executeQuery({ requestPolicy: 'network-only' })
  const timer = usePolling({ ...query, executeQuery }, everyMs)

  watch(visibility, (now) => {
    if (now === 'hidden') return timer.pause()
    timer.resume()
    void refresh()
  })
  watch(
    () => JSON.stringify(toValue(args.variables)),
    () => (isCurrent.value = false),
  )
  watch(
    [query.data, query.fetching],
    ([result, isFetching]) => {
      // During a request, the data still belongs to the previous variables.
      if (isFetching || result === undefined) return
      if (query.error.value && !isTolerable(query.error.value)) return
      data.value = result
      isCurrent.value = true
      readAt.value = new Date()
    },
    { immediate: true },
  )

  return {
    data,
    error: computed(() => (isCurrent.value ? undefined : query.error.value)),
    latestError: query.error,
    /** True only during the first load, not during polls. */
    fetching: computed(() => !isCurrent.value && query.fetching.value),
    /** Whether `data` belongs to the current variables. */
    isCurrent: readonly(isCurrent),
    readAt,
    refresh,
  }
}
