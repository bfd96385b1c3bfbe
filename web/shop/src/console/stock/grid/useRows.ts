import type { CombinedError } from '@urql/core'
import { shallowReactive, watch } from 'vue'
import { useReading } from '../../parts/data/useReading'
import type { List } from '../../parts/lists/useList'
import type { Filter } from '../../products/bulk/useSelection'
import { GridOfGroupQuery, GridQuery } from '../documents'
import type { Row } from './cells'

const GROUPS_PER_PAGE = 20

/** With `groupIds`, the filter is ignored and `after` is an offset among them. */
export interface Source {
  groupIds?: string[]
  filter: Filter
  after: string | null
}

/** One page of a grid. Rows never follow the cache: a value must not change between being seen and being edited. */
export function useRows(source: () => Source) {
  const read = useReading()
  const list = shallowReactive<List<Row>>({ rows: [], next: null, error: undefined, fetching: true, refresh })

  async function readPage({ groupIds = [], filter, after }: Source) {
    if (groupIds.length === 0) {
      const { edges, pageInfo } = (await read(GridQuery, { filter: { ...filter, grouped: false }, sort: filter.q ? null : 'NAME', after })).products
      return { rows: edges.map(({ node }) => node), next: pageInfo.hasNextPage ? pageInfo.endCursor : null }
    }
    const end = (Number(after) || 0) + GROUPS_PER_PAGE
    const groups = await Promise.all(groupIds.slice(end - GROUPS_PER_PAGE, end).map((id) => read(GridOfGroupQuery, { id })))
    return { rows: groups.flatMap(({ productGroup }) => productGroup?.variants ?? []), next: groupIds.length > end ? String(end) : null }
  }

  let latest = 0
  async function refresh() {
    const request = ++latest
    Object.assign(list, { error: undefined, fetching: true })
    const page = await readPage(source()).catch((error: CombinedError) => ({ error }))
    if (request === latest) Object.assign(list, page, { fetching: false })
  }
  watch(() => JSON.stringify(source()), () => Object.assign(list, { rows: [], next: null }).refresh(), { immediate: true })

  /** `count` rows, from `first` on into the following pages. Fewer if the list ends. */
  async function rowsFrom(first: Row, count: number) {
    const [from, rows] = [source(), list.rows.slice(list.rows.indexOf(first))]
    for (let after = list.next; after && rows.length < count; ) {
      const page = await readPage({ ...from, after })
      rows.push(...page.rows)
      after = page.next
    }
    return rows.slice(0, count)
  }

  return { list, rowsFrom }
}
