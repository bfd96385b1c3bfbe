import type { Cart } from '@/cart/useCart'
import { isManual } from '@/checkout/payment/paymentMethods'
import type { ResultOf } from '@/graphql/tada'
import { isZero } from '@/ui/money'
import type { OrderProgressFields } from './documents'

export type OrderProgress = ResultOf<typeof OrderProgressFields>
export type OrderStatus = OrderProgress['status']
export type TimelineEntry = OrderProgress['timeline'][number]

/** The four stages of every order, each with its service and events. */
export const STAGES = [
  { name: 'cart', service: 'cart', begins: null, done: 'OrderPlaced', failed: null, compensating: 'ReopenRequested', compensated: 'CartReopened' },
  {
    name: 'stock',
    service: 'products',
    begins: 'OrderPlaced',
    done: 'StockReserved',
    failed: 'StockReservationFailed',
    compensating: 'ReleaseRequested',
    compensated: 'StockReleased',
  },
  {
    name: 'payment',
    service: 'payments',
    begins: 'PaymentRequested',
    done: 'PaymentProcessed',
    failed: 'PaymentFailed',
    compensating: 'RefundRequested',
    compensated: 'PaymentRefunded',
  },
  { name: 'confirmation', service: 'orders', begins: 'PaymentProcessed', done: 'OrderConfirmed', failed: null, compensating: null, compensated: null },
] as const

export type StageName = (typeof STAGES)[number]['name']

/**
 * A stage's state. `current`: waiting for its service. `compensating`, `compensated`: the order failed or was cancelled
 * after it. `never`: the order ended before it.
 */
export type StageState = 'waiting' | 'current' | 'done' | 'failed' | 'compensating' | 'compensated' | 'never'

export interface Stage {
  name: StageName
  service: string
  state: StageState
  /** When it reached that state. */
  at: string | null
}

const FORWARD: readonly OrderStatus[] = ['PENDING', 'CART_VALIDATED', 'INVENTORY_RESERVED', 'PAYMENT_PROCESSED']
const RESTING: readonly OrderStatus[] = ['CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED']

/** Whether the order is being processed or compensated. */
export const isMoving = (status: OrderStatus) => !RESTING.includes(status)

/** Whether the order is still heading for confirmation. */
export const isForward = (status: OrderStatus) => FORWARD.includes(status)

/** Whether compensation has finished. The cart is then reopened, unless the order had been confirmed. */
export const isCompensated = (status: OrderStatus) => status === 'COMPENSATED' || status === 'CANCELLED'

/** Whether a confirmed order has yet to be paid in full. */
export const hasBalanceDue = ({ status, balanceDue }: Pick<OrderProgress, 'status'> & Partial<Pick<OrderProgress, 'balanceDue'>>) =>
  !isMoving(status) && !isZero(balanceDue?.amount ?? '0')

interface Returned {
  timeline: readonly Pick<TimelineEntry, 'event'>[]
  items: readonly { product: { id: string } | null }[]
}

/** Whether the reopened items are still in the cart. They may have been ordered again or removed. */
export function isBackInCart({ timeline, items }: Returned, cart: Pick<Cart, 'items'> | null): boolean {
  // A deleted product is null in both.
  const inCart = cart?.items.map(({ product }) => product?.id) ?? []
  return timeline.some(({ event }) => event === 'CartReopened') && items.every(({ product }) => inCart.includes(product?.id))
}

type OrderHistory = Pick<OrderProgress, 'status' | 'timeline' | 'payments'>

/**
 * Whether the order is fully refunded. A partial refund has the same event, so this reads the payments. While they are
 * unavailable, only a compensated order counts as refunded.
 */
function isPaidBack({ status, payments }: OrderHistory) {
  if (!payments) return isCompensated(status)
  const has = (state: string) => payments.some((payment) => payment.status === state)
  return !has('CAPTURED') && !has('PARTIALLY_REFUNDED') && (has('REFUNDED') || isCompensated(status))
}

/** Each stage's state, derived from the order's events. */
export function stagesOf(order: OrderHistory): Stage[] {
  const { status, timeline } = order
  const when = (event: string | null) => timeline.find((entry) => entry.event === event)?.at ?? null
  let isReached = true

  return STAGES.map(({ name, service, done, failed, compensating, compensated }) => {
    const [doneAt, failedAt] = [when(done), when(failed)]
    // Of several partial refunds, the last one counts.
    const lastCompensated = timeline.findLast(({ event }) => event === compensated)?.at
    const compensatedAt = name === 'payment' && !isPaidBack(order) ? undefined : lastCompensated
    const wasReached = isReached
    isReached &&= doneAt !== null

    const stage = (state: StageState, at: string | null): Stage => ({ name, service, state, at })
    if (failedAt) return stage('failed', failedAt)
    if (doneAt && compensatedAt) return stage('compensated', compensatedAt)
    if (doneAt && when(compensating)) return stage('compensating', when(compensating))
    if (doneAt) return stage('done', doneAt)
    if (!isForward(status)) return stage('never', null)
    return stage(wasReached ? 'current' : 'waiting', null)
  })
}

/** The order page's heading, as a key below `orders.outcome`. */
export type Outcome =
  | 'moving'
  | 'awaitingPayment'
  | 'awaitingTransfer'
  | 'processing'
  | 'confirmed'
  | 'confirmedFree'
  | 'confirmedDue'
  | 'confirmedGiftCards'
  | 'exchanged'
  | 'closed'
  | 'partlyShipped'
  | 'partlyReady'
  | 'shipped'
  | 'undelivered'
  | 'delivered'
  | 'readyForPickup'
  | 'pickedUp'
  | 'compensating'
  | 'declined'
  | 'paymentUnavailable'
  | 'giftCardUnavailable'
  | 'outOfStock'
  | 'priceChanged'
  | 'unavailable'
  | 'expired'
  | 'failed'
  | 'cancelling'
  | 'cancelled'
  | 'cancelledUnpaid'

const FAILURES: Record<string, Outcome> = {
  PAYMENT_DECLINED: 'declined',
  AUTHENTICATION_REQUIRED: 'declined',
  PAYMENT_UNAVAILABLE: 'paymentUnavailable',
  GIFT_CARD_UNAVAILABLE: 'giftCardUnavailable',
  PAYMENT_MODES_MIXED: 'giftCardUnavailable',
  OUT_OF_STOCK: 'outOfStock',
  PRICE_CHANGED: 'priceChanged',
  PRODUCT_UNAVAILABLE: 'unavailable',
}

/** An order that the shopper collects is ready for pickup when `SHIPPED`, and picked up when `DELIVERED`. */
export interface Collectable {
  shippingMethod?: { pickup: boolean } | null
}

export interface Shippable extends Collectable {
  fulfillmentStatus?: string
}

/** The name of an order's state while some units have left and others have not; else null. */
export function partialState({ status, fulfillmentStatus, shippingMethod }: Shippable & { status: OrderStatus }) {
  if (status !== 'CONFIRMED' || fulfillmentStatus !== 'PARTIALLY_FULFILLED') return null
  return shippingMethod?.pickup ? 'partlyReady' : 'partlyShipped'
}

export interface Bought {
  requiresShipping?: boolean
  items?: readonly { giftCard?: boolean; editId?: string | null; unshippedQuantity?: number }[]
  edits?: readonly { id: string; returnId: string | null }[]
  current?: { items: readonly unknown[] }
}

/** `closed` once a sold order has no item left, and `exchanged` while only the replacements of a return have yet to ship; else null. */
export function afterSaleState({ status, current, items = [], edits = [] }: Bought & { status: string }) {
  if (!['CONFIRMED', 'SHIPPED', 'DELIVERED'].includes(status)) return null
  if (current?.items.length === 0) return 'closed'
  const open = items.filter(({ unshippedQuantity }) => unshippedQuantity)
  return open.length > 0 && open.every(({ editId }) => edits.some(({ id, returnId }) => id === editId && returnId)) ? 'exchanged' : null
}

/** An order that ships nothing is `DELIVERED` as soon as it is paid. */
export const isDigital = ({ requiresShipping }: Pick<Bought, 'requiresShipping'>) => requiresShipping === false

/** The key of the text below the order page's heading. */
export const outcomeText = (outcome: Outcome | 'checking' | 'redirecting', order?: Bought | null) =>
  `orders.outcome.${outcome}.${order && isDigital(order) && ['awaitingTransfer', 'processing'].includes(outcome) ? 'digital' : 'text'}`

/** An order link's page knows only part of this. */
type Parcel = { cancelledAt: string | null; deliveryStatus?: string | null }

const isUndelivered = ({ cancelledAt, deliveryStatus }: Parcel) => !cancelledAt && (deliveryStatus === 'PROBLEM' || deliveryStatus === 'RETURNED')

type Concluded = Pick<OrderProgress, 'status' | 'failureCode'> &
  Partial<Pick<OrderProgress, 'awaitingPayment' | 'paymentMethod' | 'paymentMethodKind' | 'paymentProcessing' | 'balanceDue' | 'amountHeld' | 'payments'>> &
  { paymentMethodName?: string | null; downloadConsentAt?: string | null; fulfillments?: readonly Parcel[] } &
  Shippable &
  Bought

const hasPage = (order: Concluded) => order.paymentMethodKind === 'HOSTED' || order.paymentMethod === 'hosted' || Boolean(order.paymentMethodName)

function confirmationOf(order: Concluded): Outcome {
  if (hasBalanceDue(order) || order.amountHeld) return 'confirmedDue'
  if (order.items?.some(({ giftCard }) => giftCard)) return 'confirmedGiftCards'
  if (isDigital(order) || order.downloadConsentAt) return 'confirmedDue'
  return order.paymentMethod === 'none' ? 'confirmedFree' : 'confirmed'
}

export function outcomeOf(order: Concluded): Outcome {
  const { status, failureCode, awaitingPayment, paymentMethod, payments, shippingMethod } = order
  if (order.paymentProcessing && isForward(status)) return 'processing'
  if (awaitingPayment) return paymentMethod === 'bank_transfer' ? 'awaitingTransfer' : 'awaitingPayment'
  const afterSale = afterSaleState(order)
  if (afterSale) return afterSale
  const isDeferred = hasPage(order) || isManual(paymentMethod)
  const isUnpaid = (isDeferred || paymentMethod === 'none') && payments?.every(({ captured, processing }) => isZero(captured.amount) && !processing)
  switch (status) {
    case 'PENDING':
    case 'CART_VALIDATED':
    case 'INVENTORY_RESERVED':
    case 'PAYMENT_PROCESSED':
      return 'moving'
    case 'CONFIRMED':
      return partialState(order) ?? confirmationOf(order)
    case 'SHIPPED':
      if (order.fulfillments?.some(isUndelivered)) return 'undelivered'
      return shippingMethod?.pickup ? 'readyForPickup' : 'shipped'
    case 'DELIVERED':
      if (isDigital(order)) return confirmationOf(order)
      return shippingMethod?.pickup ? 'pickedUp' : 'delivered'
    case 'FAILED':
      return 'compensating'
    case 'COMPENSATED':
      if (isDeferred && failureCode === 'EXPIRED') return 'expired'
      return FAILURES[failureCode ?? ''] ?? 'failed'
    case 'CANCELLING':
      return 'cancelling'
    case 'CANCELLED':
      return isUnpaid ? 'cancelledUnpaid' : 'cancelled'
  }
}
