import { computed } from 'vue'
import type { ComputedRef } from 'vue'

/** One page of a list, as the API returns it. */
export interface Connection<Node> {
  edges: readonly { node: Node }[]
  pageInfo: { hasNextPage: boolean; endCursor: string | null }
}

interface PagedList<Node> {
  /** Empty while the page loads. */
  nodes: ComputedRef<Node[]>
  /** The cursor of the next page, or null if there is none. */
  next: ComputedRef<string | null>
}

/** Unwraps the current page of a list. */
export function usePagedList<Node>(page: () => Connection<Node> | null | undefined): PagedList<Node> {
  return {
    nodes: computed(() => page()?.edges.map(({ node }) => node) ?? []),
    next: computed(() => {
      const pageInfo = page()?.pageInfo
      // The last page has an end cursor too.
      return pageInfo?.hasNextPage ? pageInfo.endCursor : null
    }),
  }
}
