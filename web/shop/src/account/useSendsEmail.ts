import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { ResetOfferQuery } from './documents'

/** Whether the shop sends email; false until that is known. */
export function useSendsEmail(isPaused: () => boolean = () => false) {
  const { data } = useQuery({ query: ResetOfferQuery, pause: computed(isPaused) })
  return computed(() => data.value?.passwordResetByMail ?? false)
}
