import { useShop } from '@/shop/useShop'
import { span } from './days'
import { ORDER_STATUSES } from './outcomes'

type Filters = Record<'status' | 'q' | 'from' | 'to', string> & { awaitingPayment?: string }

/** The order filter for the list's URL parameters. */
export const filterOf = ({ status, q, from, to, awaitingPayment }: Filters) => ({
  status: ORDER_STATUSES.find((candidate) => candidate === status) ?? null,
  q: q || null,
  awaitingPayment: awaitingPayment === 'true' || null,
  // Confirmed orders are the list of what to ship.
  test: status === 'CONFIRMED' && !q && useShop().shop.value.live ? false : null,
  ...span(from, to, useShop().shop.value.timeZone),
})
