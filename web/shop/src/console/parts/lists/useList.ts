import type { CombinedError } from '@urql/core'
import { computed, proxyRefs } from 'vue'
import type { Ref } from 'vue'
import type { Connection } from '@/graphql/usePagedList'

/** The state that a `ListPage` shows. */
export interface List<Row> {
  rows: readonly Row[]
  /** The cursor of the next page, if there is one. */
  next?: string | null
  error: CombinedError | undefined
  fetching: boolean
  refresh: () => unknown
}

/** The result of `usePolledQuery` or `useFreshQuery`. */
interface Query<Data> {
  data: Readonly<Ref<Data | undefined>>
  error: Readonly<Ref<CombinedError | undefined>>
  fetching: Readonly<Ref<boolean>>
  refresh: () => unknown
}

/** The forms in which the API returns a list. */
type Page<Row> = readonly Row[] | Connection<Row> | { items: readonly Row[]; nextCursor: string | null }

function unwrap<Row>(page: Page<Row>) {
  if ('items' in page) return { rows: page.items, next: page.nextCursor }
  if (!('edges' in page)) return { rows: page, next: null }
  // The last page has an end cursor too.
  return { rows: page.edges.map(({ node }) => node), next: page.pageInfo.hasNextPage ? page.pageInfo.endCursor : null }
}

/** The list that `pageOf` finds in a query's data. It is reactive and has no refs, so do not destructure it. */
export function useList<Data, Row>({ data, error, fetching, refresh }: Query<Data>, pageOf: (data: Data) => Page<Row> | null | undefined): List<Row> {
  const page = computed(() => unwrap<Row>((data.value && pageOf(data.value)) || []))
  return proxyRefs({ rows: computed(() => page.value.rows), next: computed(() => page.value.next), error, fetching, refresh })
}
