import { createSharedComposable } from '@vueuse/core'
import { computed } from 'vue'
import { useLacks } from '../parts/access/useLacks'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { OpenReturnCountQuery } from './documents'

const COUNT_EVERY_MS = 30_000

/** The number of open returns, from one poll that all components share. */
export const useOpenReturns = createSharedComposable(() => {
  const { data, refresh } = usePolledQuery({ query: OpenReturnCountQuery, variables: {}, pause: useLacks('ORDERS_READ') }, COUNT_EVERY_MS)
  return { openReturns: computed(() => data.value?.openReturnCount ?? 0), refresh }
})
