import { createSharedComposable } from '@vueuse/core'
import { computed } from 'vue'
import type { VariablesOf } from '@/graphql/tada'
import { usePagedList } from '@/graphql/usePagedList'
import { useLacks } from '../parts/access/useLacks'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { OpenReturnCountQuery, ReturnsQuery } from './documents'

const LIST_EVERY_MS = 10_000
const COUNT_EVERY_MS = 30_000

/** A page of returns, newest first. */
export function useReturns(variables: () => VariablesOf<typeof ReturnsQuery>) {
  const { data, error, fetching, refresh } = usePolledQuery({ query: ReturnsQuery, variables: computed(variables) }, LIST_EVERY_MS)
  const { nodes: returns, next } = usePagedList(() => data.value?.returns)
  return { returns, next, error, fetching, retry: refresh }
}

/** The number of open returns, from one poll that all components share. */
export const useOpenReturns = createSharedComposable(() => {
  const { data, refresh } = usePolledQuery({ query: OpenReturnCountQuery, variables: {}, pause: useLacks('ORDERS_READ') }, COUNT_EVERY_MS)
  return { openReturns: computed(() => data.value?.openReturnCount ?? 0), refresh }
})
