import { CombinedError } from '@urql/core'
import { ref } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import { useReading } from '../parts/data/useReading'
import { CancelTestOrderMutation, OpenTestOrdersQuery } from './documents'

/** Cancels the test orders that have no parcel, which returns their stock. */
export function useTestOrders() {
  const read = useReading()
  const { run, userErrors, fault } = useAction(CancelTestOrderMutation)
  const pending = ref(false)

  /** Stops at the first failure, and returns whether there was none. It can be repeated. */
  async function cancelAll(): Promise<boolean> {
    pending.value = true
    try {
      let after: string | null = null
      do {
        const { orders }: ResultOf<typeof OpenTestOrdersQuery> = await read(OpenTestOrdersQuery, { after })
        for (const { node } of orders.edges) {
          if (node.cancellable && !(await run({ id: node.id }))) return false
        }
        after = orders.pageInfo.hasNextPage ? orders.pageInfo.endCursor : null
      } while (after)
      return true
    } catch (error) {
      if (!(error instanceof CombinedError)) throw error
      fault.value = error
      return false
    } finally {
      pending.value = false
    }
  }

  return { cancelAll, pending, userErrors, fault }
}
