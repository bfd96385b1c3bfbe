import { computed } from 'vue'
import { useLacks } from '../parts/access/useLacks'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { ApiKeyNamesQuery } from './documents'

/** The name of one of the 100 newest keys, if the user may list keys. All rows of a page share one request. */
export function useApiKeyName(id: () => string) {
  const { data } = useFreshQuery({ query: ApiKeyNamesQuery, pause: useLacks('SYSTEM_READ') })
  return computed(() => data.value?.apiKeys.edges.find(({ node }) => node.id === id())?.node.name)
}
