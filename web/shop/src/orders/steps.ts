import { isPayLater } from '@/checkout/payment/paymentMethods'
import { afterSaleState, hasBalanceDue, isDigital, isForward, partialState } from './progress'
import type { Bought, OrderProgress, Shippable } from './progress'

export type SteppedOrder = Pick<OrderProgress, 'status' | 'timeline' | 'shippedAt' | 'deliveredAt'> &
  Partial<Pick<OrderProgress, 'paymentMethod' | 'balanceDue' | 'amountHeld'>> &
  Bought &
  Shippable & { createdAt: string }

const STEPS_DONE: Partial<Record<OrderProgress['status'], number>> = { PAYMENT_PROCESSED: 2, CONFIRMED: 2, SHIPPED: 3, DELIVERED: 4 }

/** Placed, paid (or only confirmed), shipped and delivered. Empty for an order that failed, has no item left, or buys only gift cards. */
export function stepsOf(order: SteppedOrder) {
  const { status, timeline, createdAt, shippedAt, deliveredAt, shippingMethod } = order
  const afterSale = afterSaleState(order)
  const partial = afterSale ? null : partialState(order)
  const doneCount = partial ? 3 : (STEPS_DONE[status] ?? (isForward(status) ? 1 : 0))
  if (doneCount === 0 || afterSale === 'closed' || isDigital(order)) return []
  const acceptedAt = timeline.find(({ event }) => event === 'PaymentProcessed')?.at
  const [sent, arrived] = shippingMethod?.pickup ? (['readyForPickup', 'pickedUp'] as const) : (['shipped', 'delivered'] as const)
  const accepted = isPayLater(order.paymentMethod) || hasBalanceDue(order) || order.amountHeld ? 'confirmed' : 'paid'
  const times = { placed: createdAt, [accepted]: acceptedAt, [partial ?? sent]: shippedAt, [arrived]: deliveredAt }
  return Object.entries(times).map(([name, at], index) => ({ name, isDone: index < doneCount, at: (index < doneCount && at) || null }))
}
