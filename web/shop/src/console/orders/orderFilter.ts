import { useShop } from '@/shop/useShop'
import { span } from './days'
import { ORDER_STATUSES } from './outcomes'

export const TABS = ['ALL', 'TO_SHIP', 'SHIPPING_PROBLEMS', 'UNPAID', 'CANCELLED'] as const
const VIEWS = [...TABS, 'RETURNS', 'FAILED_CHECKOUTS'] as const
export const PAYMENT_STATUSES = ['UNPAID', 'PARTIALLY_PAID', 'AUTHORIZED', 'PAID', 'REFUND_PENDING', 'PARTIALLY_REFUNDED', 'REFUNDED', 'VOIDED'] as const
export const FULFILLMENT_STATUSES = ['UNFULFILLED', 'PARTIALLY_FULFILLED', 'FULFILLED', 'NOTHING_TO_SHIP'] as const

/** The list's URL parameters. Only older links have `awaitingPayment`, the view `BALANCE_DUE` or the payment `PENDING`. */
export const NO_FILTERS = { view: '', status: '', awaitingPayment: '', q: '', payment: '', fulfillment: '', tag: '', from: '', to: '' }
type Filters = typeof NO_FILTERS
export const FILTER_NAMES = Object.keys(NO_FILTERS) as (keyof Filters)[]

const oneOf = <Value extends string>(values: readonly Value[], text: string) => values.find((value) => value === text) ?? null

/** The list that a URL shows: a view, an order status, `STUCK` or `REFUND_DUE`. */
export function listOf({ view, status, awaitingPayment }: Filters): string {
  if (awaitingPayment === 'true' || view === 'BALANCE_DUE') return 'UNPAID'
  if (status === 'CONFIRMED') return 'TO_SHIP'
  return oneOf(VIEWS, view) ?? oneOf([...ORDER_STATUSES, 'STUCK', 'REFUND_DUE'], status) ?? 'ALL'
}

/** The URL parameters that switch to a list. */
export const switchTo = (list: string): Partial<Filters> =>
  oneOf(VIEWS, list) ? { view: list === 'ALL' ? '' : list, status: '', awaitingPayment: '' } : { ...NO_FILTERS, status: list }

/** The order filter for the list's URL parameters. */
export function filterOf(filters: Filters) {
  const { live, timeZone } = useShop().shop.value
  const list = listOf(filters)
  const view = oneOf(VIEWS, list)
  // The filter "Unpaid" means the same as the tab. Other views have only confirmed or ended orders.
  const isUnpaid = filters.payment === 'UNPAID' || filters.payment === 'PENDING'
  const showsUnpaid = isUnpaid && (view === null || view === 'ALL' || view === 'UNPAID')
  return {
    // Without a view, a search also finds failed checkouts.
    view: showsUnpaid ? ('UNPAID' as const) : view === 'ALL' && filters.q ? null : view,
    balanceDue: (isUnpaid && !showsUnpaid) || null,
    status: view ? null : oneOf(ORDER_STATUSES, list),
    q: filters.q || null,
    paymentStatus: isUnpaid ? null : oneOf(PAYMENT_STATUSES, filters.payment),
    fulfillmentStatus: oneOf(FULFILLMENT_STATUSES, filters.fulfillment),
    tag: filters.tag || null,
    test: view === 'TO_SHIP' && !filters.q && live ? false : null,
    ...span(filters.from, filters.to, timeZone),
  }
}

export type OrderFilter = ReturnType<typeof filterOf>
