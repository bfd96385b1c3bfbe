import type { ResultOf } from '@/graphql/tada'
import { isZero } from '@/ui/money'
import type { OrderQuery } from './documents'

/** The gift cards, edits, parcels, returns, refunds and invoices of an order, as its owner and an order link both read them. */
export type AfterSale = Pick<
  NonNullable<ResultOf<typeof OrderQuery>['order']>,
  'id' | 'items' | 'fulfillments' | 'refunds' | 'returns' | 'returnableUntil' | 'invoices' | 'edits' | 'giftCards' | 'balanceDue' | 'downloads' | 'downloadConsentAt'
>

/** The parcels that were not cancelled. Empty if one parcel holds the whole order, whose tracking says it all. */
export function separateParcels({ fulfillments, items }: Pick<AfterSale, 'fulfillments' | 'items'>) {
  const parcels = withGoods(fulfillments, items).filter(({ cancelledAt }) => !cancelledAt)
  return parcels.length === 1 && items.every((item) => item.unshippedQuantity === 0) ? [] : parcels
}

export const trackedParcels = ({ fulfillments }: Pick<AfterSale, 'fulfillments'>) =>
  fulfillments.filter(({ cancelledAt, tracking, deliveryStatus }) => !cancelledAt && (tracking || deliveryStatus))

/** The refunds that concern the shopper: not those of 0, and not a failed one that has been made up for. */
export function shownRefunds({ refunds, items }: Pick<AfterSale, 'refunds' | 'items'>) {
  const isRefundDue = items.some(({ refundFailedQuantity }) => refundFailedQuantity > 0)
  const lastGood = refunds.findLastIndex(({ status }) => status !== 'FAILED')
  return refunds.filter(({ amount, status }, index) => !isZero(amount.amount) && (status !== 'FAILED' || isRefundDue || index > lastGood))
}

export const hasAfterSale = (order: AfterSale) =>
  Boolean(order.returnableUntil) ||
  [separateParcels(order), order.returns, order.refunds, order.invoices, order.edits, order.giftCards].some((list) => list?.length)

/** The fulfilments that are parcels, each without its units that need no shipping. */
export function withGoods<Parcel extends { items: readonly { itemId: string }[] }>(all: readonly Parcel[], lines: readonly { id: string; requiresShipping: boolean }[]): Parcel[] {
  const unshipped = lines.filter(({ requiresShipping }) => requiresShipping === false).map(({ id }) => id)
  if (unshipped.length === 0) return [...all]
  return all.map((parcel) => ({ ...parcel, items: parcel.items.filter(({ itemId }) => !unshipped.includes(itemId)) })).filter(({ items }) => items.length > 0)
}
