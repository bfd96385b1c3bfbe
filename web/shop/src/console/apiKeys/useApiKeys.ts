import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import { usePagedList } from '@/graphql/usePagedList'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { ApiKeyNamesQuery, ApiKeysQuery } from './documents'

const EVERY_MS = 10_000
const PER_PAGE = 50

export function useApiKeys(after: () => string | null) {
  const variables = computed(() => ({ first: PER_PAGE, after: after() }))
  const { data, error, fetching, refresh } = usePolledQuery({ query: ApiKeysQuery, variables }, EVERY_MS)
  const { nodes: keys, next } = usePagedList(() => data.value?.apiKeys)
  return { keys, next, error, fetching, refresh }
}

/** The name of one of the 100 newest keys, if the user may list keys. All rows of a page share one request. */
export function useApiKeyName(id: () => string) {
  const { can } = useSession()
  const { data } = useQuery({
    query: ApiKeyNamesQuery,
    variables: {},
    requestPolicy: 'cache-and-network',
    pause: computed(() => !can('SYSTEM_READ')),
  })
  return computed(() => data.value?.apiKeys.edges.find(({ node }) => node.id === id())?.node.name)
}
