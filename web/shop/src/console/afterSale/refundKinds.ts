import { isZero } from '@/ui/money'
import { hasBalance, isSold } from '../orders/outcomes'
import type { ConsoleItem, ConsoleOrder } from '../orders/useOrders'
import { refundablePayments } from './payout'

/** The lines whose price can be refunded in part. */
export const reducibleItems = (order: ConsoleOrder) => order.items.filter((item) => !item.giftCard && item.refundedQuantity < item.quantity)

export const hasShippingCost = ({ current }: ConsoleOrder) => !isZero(current.shippingTotal.amount)

/** The refunds that an order allows: of units and shipping, of part of a line's price, or of a plain amount. */
export function refundKinds(order: ConsoleOrder) {
  const isPaid = refundablePayments(order).length > 0
  const hasValue = isSold(order.status) && (isPaid || hasBalance(order))
  const possible = {
    items: order.items.some((item) => item.refundableQuantity > 0) || (hasValue && hasShippingCost(order)),
    price: hasValue && reducibleItems(order).length > 0,
    amount: isPaid,
  }
  return (['items', 'price', 'amount'] as const).filter((kind) => possible[kind])
}

/**
 * Whether the chosen units are `unshipped`, or even the whole unshipped `order`; null otherwise. A line's failed refund is
 * repeated before any of its units are cancelled.
 */
export function cancellableScope(items: readonly ConsoleItem[], chosen: readonly { itemId: string; quantity: number }[]) {
  const countOf = ({ id }: ConsoleItem) => chosen.find(({ itemId }) => itemId === id)?.quantity ?? 0
  if (chosen.length === 0 || items.some((item) => countOf(item) > (item.refundFailedQuantity > 0 ? 0 : item.unshippedQuantity))) return null
  return items.every((item) => item.shippedQuantity === 0 && countOf(item) === item.unshippedQuantity) ? 'order' : 'unshipped'
}

/** Whether these are all the goods of an order that has sent no parcel, so that nothing will ever ship. */
export function takesAllGoods({ items }: Pick<ConsoleOrder, 'items'>, chosen: readonly { itemId: string; quantity: number }[]) {
  const goods = items.filter(({ requiresShipping }) => requiresShipping)
  const taken = (id: string) => chosen.find(({ itemId }) => itemId === id)?.quantity ?? 0
  return goods.some(({ id }) => taken(id) > 0) && goods.every((item) => item.shippedQuantity === 0 && taken(item.id) >= item.unshippedQuantity)
}
