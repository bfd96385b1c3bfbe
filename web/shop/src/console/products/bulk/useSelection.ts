import { onScopeDispose, ref } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import type { Connection } from '@/graphql/usePagedList'
import { useReading } from '../../parts/data/useReading'
import type { filterOf } from '../productFilter'
import { GroupVariantsQuery, MatchingGroupsQuery, MatchingVariantsQuery } from './documents'
import type { BulkVariantFields } from './documents'

export type Variant = ResultOf<typeof BulkVariantFields>
export type Filter = ReturnType<typeof filterOf>

export interface Target {
  id: string
  variantCount: number
}

/** The ticked products, or all that match the list's filter. */
export type Selection = { targets: Target[] } | { filter: Filter }

interface Page<Node> {
  products: Connection<Node>
}

/** Reads the products and variants of a selection. Reading fails once the component is gone. */
export function useSelection() {
  const readOnce = useReading()
  let isDisposed = false
  onScopeDispose(() => (isDisposed = true))
  const read: typeof readOnce = (query, variables) => (isDisposed ? Promise.reject(new Error('cancelled')) : readOnce(query, variables))
  /** The most rows that one list has returned so far, to show progress. */
  const readCount = ref(0)

  /** A row that is renamed meanwhile can be on two pages, and is returned once. */
  async function allOf<Node extends { id: string }>(pageAt: (after: string | null) => Promise<Page<Node>>) {
    const nodes = new Map<string, Node>()
    let after: string | null = null
    do {
      const { products }: Page<Node> = await pageAt(after)
      for (const { node } of products.edges) nodes.set(node.id, node)
      readCount.value = Math.max(readCount.value, nodes.size)
      after = products.pageInfo.hasNextPage ? products.pageInfo.endCursor : null
    } while (after)
    return [...nodes.values()]
  }

  const variantPage = (filter: Filter, after: string | null) => read(MatchingVariantsQuery, { filter: { ...filter, grouped: false }, after })
  const variantsOfGroup = async (id: string) => (await read(GroupVariantsQuery, { id })).productGroup?.variants ?? []

  async function targetsOf(selection: Selection): Promise<Target[]> {
    if ('targets' in selection) return selection.targets
    const rows = await allOf((after) => read(MatchingGroupsQuery, { filter: selection.filter, after }))
    return [...new Map(rows.flatMap(({ group }) => (group ? [[group.id, group] as const] : []))).values()]
  }

  /** All variants of the products. The list provides most; a product that matches only in part needs its own request. */
  async function variantsOf(selection: Selection): Promise<Variant[]> {
    const [targets, listed] = await Promise.all([targetsOf(selection), 'filter' in selection ? allOf((after) => variantPage(selection.filter, after)) : []])
    const byGroup = new Map(targets.map(({ id }) => [id, [] as Variant[]]))
    for (const variant of listed) byGroup.get(variant.groupId)?.push(variant)
    for (const { id, variantCount } of targets) {
      if (byGroup.get(id)?.length !== variantCount) byGroup.set(id, await variantsOfGroup(id))
    }
    return [...byGroup.values()].flat()
  }

  return { targetsOf, variantsOf, readCount }
}
