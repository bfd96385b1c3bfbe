import { computed } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { LocationsQuery } from './documents'

export type Location = ResultOf<typeof LocationsQuery>['locations'][number]

/** The places that hold stock, the default one first. A shop with one location shows it nowhere. */
export function useLocations() {
  const { data, ...query } = useFreshQuery({ query: LocationsQuery })
  const locations = computed(() => data.value?.locations ?? [])
  return {
    ...query,
    locations,
    hasSeveral: computed(() => locations.value.length > 1),
    /** Empty for a deleted location. */
    nameOf: (id: string | null | undefined) => locations.value.find((location) => location.id === id)?.name ?? '',
    /** For a `SelectField`. */
    options: computed(() => locations.value.map(({ id, name }) => ({ value: id, text: name }))),
  }
}
