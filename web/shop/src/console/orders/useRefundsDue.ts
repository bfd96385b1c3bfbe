import { computed } from 'vue'
import { useLacks } from '../parts/access/useLacks'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { RefundsDueQuery } from './documents'

/** The server returns only this many, oldest first. */
export const MAX_REFUNDS_DUE = 100
const EVERY_MS = 15_000

/** The bank transfers that staff must send back; undefined until they are known. */
export function useRefundsDue() {
  const pause = useLacks('REFUNDS_READ')
  const { data, error, fetching, refresh } = usePolledQuery({ query: RefundsDueQuery, variables: {}, pause }, EVERY_MS)
  return { payments: computed(() => data.value?.refundsDue), error, fetching, refresh }
}
