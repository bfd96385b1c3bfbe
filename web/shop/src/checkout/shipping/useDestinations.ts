import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { Destination } from './destinations'
import { DestinationsQuery } from '../documents'

/** The shipping zones; undefined until they are loaded. */
export function useDestinations() {
  const { data } = useQuery({ query: DestinationsQuery, requestPolicy: 'cache-and-network' })
  return { destinations: computed<readonly Destination[] | undefined>((last) => data.value?.destinations ?? last) }
}
