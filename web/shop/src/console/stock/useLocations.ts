import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { LocationsQuery } from './documents'

export type Location = ResultOf<typeof LocationsQuery>['locations'][number]

/** The places that hold stock, the default one first. A shop with one location shows it nowhere. */
export function useLocations() {
  const { data, error, executeQuery } = useQuery({ query: LocationsQuery, variables: {}, requestPolicy: 'cache-and-network' })
  const locations = computed(() => data.value?.locations ?? [])
  return {
    locations,
    hasSeveral: computed(() => locations.value.length > 1),
    /** Empty for a deleted location. */
    nameOf: (id: string | null | undefined) => locations.value.find((location) => location.id === id)?.name ?? '',
    /** For a `SelectField`. */
    options: computed(() => locations.value.map(({ id, name }) => ({ value: id, text: name }))),
    error,
    retry: () => executeQuery({ requestPolicy: 'network-only' }),
  }
}
