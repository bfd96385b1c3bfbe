import type { LocationQuery, LocationQueryRaw } from 'vue-router'
import type { OrderStatus } from './progress'

/** The statuses that the list can be filtered by: those in which an order rests. */
export const FILTERS = ['CONFIRMED', 'SHIPPED', 'DELIVERED', 'CANCELLED', 'COMPENSATED'] as const satisfies OrderStatus[]

export type Filter = (typeof FILTERS)[number]

/** The order list's state, which is kept in the URL. */
export interface OrderListState {
  status: Filter | null
  after: string
}

export function readListState(query: LocationQuery): OrderListState {
  const text = (key: string) => (typeof query[key] === 'string' ? query[key] : '')
  return { status: FILTERS.find((filter) => filter.toLowerCase() === text('status')) ?? null, after: text('after') }
}

export function writeListState({ status, after }: OrderListState): LocationQueryRaw {
  return { ...(status ? { status: status.toLowerCase() } : {}), ...(after ? { after } : {}) }
}
