import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { CountryQuery } from '../documents'

/** Loads the address rules of one country. */
export function useCountry(code: () => string) {
  const { data } = useQuery({
    query: CountryQuery,
    variables: computed(() => ({ code: code() })),
    pause: computed(() => !code()),
  })
  /** Those of the previous country while the next ones load, so that a form keeps its fields. */
  const latest = computed(() => data.value?.country ?? undefined)
  /** Undefined until they are loaded. The server checks the address in any case. */
  const rules = computed(() => (latest.value?.code === code() ? latest.value : undefined))
  return { rules, latest }
}
