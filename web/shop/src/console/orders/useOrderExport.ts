import { ref } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useSession } from '@/account/useSession'
import { useReading } from '../parts/useReading'
import { BookedOrdersQuery } from './documents'
import type { OrderFilter } from './orderFilter'

export type BookedOrder = ResultOf<typeof BookedOrdersQuery>['orders']['edges'][number]['node']

/** Larger exports must be split, for example by month. */
export const MOST_ORDERS = 10_000

/** Reads orders for the export, page by page. `count` is the number read so far. */
export function useOrderExport() {
  const { can } = useSession()
  const read = useReading()
  const count = ref(0)

  /** The filtered orders, newest first. Null if they exceed the limit, because a partial file would look complete. */
  async function readOrders(filter: OrderFilter): Promise<readonly BookedOrder[] | null> {
    const found: BookedOrder[] = []
    let after: string | null = null
    const withCustomer = can('CUSTOMERS_READ')
    count.value = 0
    do {
      const { orders }: ResultOf<typeof BookedOrdersQuery> = await read(BookedOrdersQuery, { ...filter, after, withCustomer })
      found.push(...orders.edges.map((edge) => edge.node))
      count.value = found.length
      after = orders.pageInfo.hasNextPage ? orders.pageInfo.endCursor : null
    } while (after && found.length < MOST_ORDERS)
    return after ? null : found
  }

  return { readOrders, count }
}
