import type { ResultOf } from '@/graphql/tada'
import { isZero, remaining } from '@/ui/money'
import type { OrderQuery } from './documents'

/** The gift cards, edits, parcels, returns, refunds and invoices of an order, as its owner and an order link both read them. */
export type AfterSale = Pick<
  NonNullable<ResultOf<typeof OrderQuery>['order']>,
  'id' | 'items' | 'fulfillments' | 'refunds' | 'returns' | 'returnableUntil' | 'invoices' | 'edits' | 'giftCards'
>
type Item = AfterSale['items'][number]

/** The parcels that were not cancelled. Empty if one parcel holds the whole order, whose tracking says it all. */
export function separateParcels({ fulfillments, items }: Pick<AfterSale, 'fulfillments' | 'items'>) {
  const parcels = fulfillments.filter(({ cancelledAt }) => !cancelledAt)
  return parcels.length === 1 && items.every((item) => item.shippedQuantity === item.quantity) ? [] : parcels
}

/** The refunds that concern the shopper: not those of 0, and not a failed one that has been made up for. */
export function shownRefunds({ refunds, items }: Pick<AfterSale, 'refunds' | 'items'>) {
  const isRefundDue = items.some(({ refundFailedQuantity }) => refundFailedQuantity > 0)
  const lastGood = refunds.findLastIndex(({ status }) => status !== 'FAILED')
  return refunds.filter(({ amount, status }, index) => !isZero(amount.amount) && (status !== 'FAILED' || isRefundDue || index > lastGood))
}

/** The part of a refund that is paid out, and not deducted from the balance due. */
export const paidOut = ({ amount, offset }: AfterSale['refunds'][number]) => ({ ...amount, amount: remaining(amount.amount, offset.amount) })

/** The order's lines without the units that edits and exchanges took out. */
export function itemsAfterEdits({ items, refunds }: Pick<AfterSale, 'items' | 'refunds'>) {
  const removed = refunds.flatMap((refund) => (refund.editId ? refund.items : []))
  const leftOf = ({ id, quantity }: Item) => removed.reduce((left, unit) => (unit.itemId === id ? left - unit.quantity : left), quantity)
  return items.map((item) => ({ ...item, quantity: leftOf(item) })).filter(({ quantity }) => quantity > 0)
}

export const hasAfterSale = (order: AfterSale) =>
  Boolean(order.returnableUntil) ||
  [separateParcels(order), order.returns, order.refunds, order.invoices, order.edits, order.giftCards].some((list) => list?.length)

/** The counts to show below a line, with their keys below `orders.units`. Unshipped units count once a part has left. */
export function unitCounts(item: Item, order: { fulfillmentStatus: string }) {
  const counts = {
    unshipped: order.fulfillmentStatus === 'PARTIALLY_FULFILLED' ? item.unshippedQuantity : 0,
    cancelled: item.cancelledQuantity,
    returned: item.returnedQuantity,
  }
  return Object.entries(counts).flatMap(([key, count]) => (count > 0 ? [{ key, count }] : []))
}

/** The typed quantities by item id, as `requestReturn` takes them, and the items whose quantity is invalid. */
export function returnRequest(items: readonly Pick<Item, 'id' | 'returnableQuantity'>[], typed: Record<string, string>) {
  const quantityOf = (id: string) => Number(typed[id] ?? '')
  const isValid = (quantity: number, max: number) => Number.isInteger(quantity) && quantity >= 0 && quantity <= max
  return {
    items: items.map(({ id }) => ({ itemId: id, quantity: quantityOf(id) })).filter(({ quantity }) => quantity > 0),
    invalid: items.filter(({ id, returnableQuantity }) => !isValid(quantityOf(id), returnableQuantity)),
  }
}
