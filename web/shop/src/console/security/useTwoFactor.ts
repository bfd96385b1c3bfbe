import { computed } from 'vue'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { TwoFactorQuery } from './documents'

/** The second factor of the user's own account; undefined until it is known. */
export function useTwoFactor() {
  const { data, ...query } = useFreshQuery({ query: TwoFactorQuery, requestPolicy: 'network-only' })
  return { ...query, status: computed(() => data.value?.me?.twoFactor) }
}
