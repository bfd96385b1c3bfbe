import { computed, type Ref, shallowRef } from 'vue'
import type { Connection } from '@/graphql/usePagedList'

/** Collects the pages of a list of orders. `page` is the result of a query with the cursor `after`. */
export function useOlderPages<T extends { id: string }>(page: () => Connection<T> | undefined, after: Ref<string | null>) {
  const newer = shallowRef<T[]>([])
  const orders = computed(() => {
    const loaded = page()?.edges.map(({ node }) => node) ?? []
    return [...newer.value, ...loaded.filter(({ id }) => !newer.value.some((order) => order.id === id))]
  })

  return {
    orders,
    hasOlder: computed(() => page()?.pageInfo.hasNextPage),
    showOlder() {
      newer.value = orders.value
      after.value = page()?.pageInfo.endCursor ?? null
    },
  }
}
