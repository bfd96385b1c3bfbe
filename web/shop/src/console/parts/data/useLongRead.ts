import { CombinedError } from '@urql/core'
import { computed, onScopeDispose, ref, shallowRef } from 'vue'
import type { Connection } from '@/graphql/usePagedList'

/** The nodes of a connection, page by page. */
export async function* pagesOf<Node>(pageAt: (after: string | null) => Promise<Connection<Node>>) {
  let after: string | null = null
  do {
    const { edges, pageInfo }: Connection<Node> = await pageAt(after)
    yield edges.map(({ node }) => node)
    after = pageInfo.hasNextPage ? pageInfo.endCursor : null
  } while (after)
}

/** Reads many pages, with progress. A new read, or leaving the page, cancels the current one. */
export function useLongRead() {
  const current = shallowRef<object | null>(null)
  const count = ref(0)
  const fault = shallowRef<CombinedError>()
  const cancel = () => void (current.value = null)
  onScopeDispose(cancel)

  /** Returns up to `limit` nodes, or null if the read failed or was cancelled. */
  async function collect<Node>(pages: AsyncIterable<readonly Node[]>, limit = Infinity): Promise<Node[] | null> {
    const nodes: Node[] = []
    current.value = pages
    count.value = 0
    fault.value = undefined
    try {
      for await (const page of pages) {
        if (current.value !== pages) return null
        count.value = nodes.push(...page)
        if (nodes.length >= limit) break
      }
      return nodes.slice(0, limit)
    } catch (error) {
      if (!(error instanceof CombinedError)) throw error
      if (current.value === pages) fault.value = error
      return null
    } finally {
      if (current.value === pages) cancel()
    }
  }

  return { collect, cancel, count, fault, pending: computed(() => current.value !== null) }
}
