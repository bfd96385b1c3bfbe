import { afterSaleState } from '@/orders/progress'
import type { Bought } from '@/orders/progress'
import { isZero, remaining, sumOf } from '@/ui/money'
import type { Tone } from '../parts/values/tones'

interface Look {
  icon: string
  tone: Tone
}

const UNKNOWN: Look = { icon: 'i-lucide-circle-help', tone: 'quiet' }

/** The icon and tone of each order and fulfilment status. STUCK is a saga status. */
const STATUS_LOOKS: Record<string, Look> = {
  UNFULFILLED: { icon: 'i-lucide-package', tone: 'warning' },
  PARTIALLY_FULFILLED: { icon: 'i-lucide-package-open', tone: 'warning' },
  REPLACEMENT: { icon: 'i-lucide-package', tone: 'warning' },
  NOTHING_TO_SHIP: { icon: 'i-lucide-minus', tone: 'quiet' },
  CONFIRMED: { icon: 'i-lucide-circle-check', tone: 'good' },
  COMPLETE: { icon: 'i-lucide-circle-check', tone: 'good' },
  SHIPPED: { icon: 'i-lucide-truck', tone: 'good' },
  DELIVERED: { icon: 'i-lucide-package-check', tone: 'good' },
  FAILED: { icon: 'i-lucide-undo-2', tone: 'warning' },
  COMPENSATED: { icon: 'i-lucide-circle-slash', tone: 'quiet' },
  CANCELLING: { icon: 'i-lucide-undo-2', tone: 'warning' },
  CANCELLED: { icon: 'i-lucide-ban', tone: 'quiet' },
  STUCK: { icon: 'i-lucide-octagon-alert', tone: 'bad' },
}

/** The icon and tone of each delivery outcome. */
const DELIVERY_LOOKS: Record<string, Look> = {
  applied: { icon: 'i-lucide-check', tone: 'good' },
  waiting: { icon: 'i-lucide-clock', tone: 'busy' },
  retrying: { icon: 'i-lucide-rotate-cw', tone: 'warning' },
  dead: { icon: 'i-lucide-octagon-x', tone: 'bad' },
  skipped: { icon: 'i-lucide-ban', tone: 'quiet' },
}

export const ORDER_STATUSES = [
  'CONFIRMED',
  'SHIPPED',
  'DELIVERED',
  'CANCELLED',
  'COMPENSATED',
  'PENDING',
  'CART_VALIDATED',
  'INVENTORY_RESERVED',
  'PAYMENT_PROCESSED',
  'FAILED',
  'CANCELLING',
] as const

export type OrderStatus = (typeof ORDER_STATUSES)[number]

/** Statuses that change only through a user's action. */
const AT_REST = new Set<string>(['CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED'])

export const isAtRest = (status: string) => AT_REST.has(status)

interface Progress {
  status: string
  fulfillmentStatus: string
}

/** Confirmed, and to be packed. */
export const isShippable = ({ status, fulfillmentStatus }: Progress) => status === 'CONFIRMED' && fulfillmentStatus !== 'NOTHING_TO_SHIP'

/** Whether staff take some of an order's money themselves. They also send its refunds, which Prost only records. */
export const isPaidDirectly = ({ paymentMethodKind, payments }: { paymentMethodKind: string; payments: readonly { manual: boolean }[] | null }) =>
  paymentMethodKind === 'BANK_TRANSFER' || (payments?.some(({ manual }) => manual) ?? false)

/** Whether the customer is known to have no email address, as after a phone order. */
export const lacksEmail = ({ customerRecord }: { customerRecord: { email: string | null } | null }) => Boolean(customerRecord && !customerRecord.email)

interface Billed {
  status: string
  balanceDue: { amount: string }
}

/** Confirmed, but not paid in full. */
export const hasBalance = ({ status, balanceDue }: Billed) => isSold(status) && !isZero(balanceDue.amount)

/** Whether the customer pays a balance on delivery or at pickup. */
export const isToCollect = (order: Billed & { paymentMethod: string }) =>
  ['cash_on_delivery', 'pay_at_pickup'].includes(order.paymentMethod) && hasBalance(order)

/** An order with its payments' flags, its returns and its missing units, where the query asks for them. */
export interface Flagged {
  id: string
  payments?: readonly { flags: readonly string[]; notices?: readonly string[] }[] | null
  returns?: readonly { status: string; withdrawalId: string | null }[]
  stockShortages?: readonly { name: string; quantity: number }[] | null
}

/** The reasons to review an order before shipping it. */
export const flagsOf = ({ payments, returns, stockShortages }: Flagged) => [
  ...(returns?.some(({ status, withdrawalId }) => withdrawalId && status === 'REQUESTED') ? ['WITHDRAWN'] : []),
  ...(stockShortages?.length ? ['SHORT_OF_STOCK'] : []),
  ...new Set(payments?.flatMap(({ flags, notices = [] }) => [...flags, ...notices])),
]

/** The same, with a balance that nobody will collect. */
export const shippingFlagsOf = (order: Flagged & Billed & { paymentMethod: string }) => [
  ...flagsOf(order),
  ...(hasBalance(order) && !isToCollect(order) ? ['BALANCE_DUE'] : []),
]

/** Confirmed, and not cancelled since. */
export const isSold = (status: string) => ['CONFIRMED', 'SHIPPED', 'DELIVERED'].includes(status)

export const lookOfStatus = (status: string) => STATUS_LOOKS[status] ?? UNKNOWN
export const lookOfDelivery = (outcome: string) => DELIVERY_LOOKS[outcome] ?? UNKNOWN

/** The icon and tone of each payment status. */
const PAYMENT_LOOKS: Record<string, Look> = {
  PENDING: { icon: 'i-lucide-circle-dashed', tone: 'busy' },
  AUTHORIZED: { icon: 'i-lucide-circle-dot-dashed', tone: 'busy' },
  CAPTURED: { icon: 'i-lucide-circle-check', tone: 'good' },
  PAID: { icon: 'i-lucide-circle-check', tone: 'good' },
  PROCESSING: { icon: 'i-lucide-clock', tone: 'busy' },
  UNPAID: { icon: 'i-lucide-circle-dashed', tone: 'warning' },
  PARTIALLY_PAID: { icon: 'i-lucide-circle-dot-dashed', tone: 'warning' },
  REFUND_PENDING: { icon: 'i-lucide-undo-2', tone: 'warning' },
  VOIDED: { icon: 'i-lucide-minus', tone: 'quiet' },
  DECLINED: { icon: 'i-lucide-circle-x', tone: 'bad' },
  FAILED: { icon: 'i-lucide-circle-x', tone: 'bad' },
  REFUNDED: { icon: 'i-lucide-undo-2', tone: 'quiet' },
  PARTIALLY_REFUNDED: { icon: 'i-lucide-undo-2', tone: 'quiet' },
}

export const lookOfPayment = (status: string) => PAYMENT_LOOKS[status] ?? UNKNOWN

/** Payment and refund statuses that wait for the provider. */
const UNDECIDED = new Set(['PENDING', 'AUTHORIZED'])

export const isDecided = ({ status }: { status: string }) => !UNDECIDED.has(status)

/** The fulfilment status, or the order's own once that says more. */
export function shownStatus({ status, fulfillmentStatus, items, edits, requiresShipping }: Progress & Omit<Bought, 'current'>) {
  if (requiresShipping === false && status === 'DELIVERED') return 'COMPLETE'
  if (requiresShipping === false && fulfillmentStatus === 'UNFULFILLED') return 'NOTHING_TO_SHIP'
  if (afterSaleState({ status, items, edits }) === 'exchanged') return 'REPLACEMENT'
  if (status === 'FAILED') return 'COMPENSATED'
  return ['SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLING', 'CANCELLED'].includes(status) ? status : fulfillmentStatus
}

interface Payable extends Billed {
  awaitingPayment: boolean
  paymentMethod: string
  total: { amount: string }
  edits: readonly unknown[]
  payments: readonly { captured: { amount: string } }[] | null
}

/** The money that staff can record: a `balance`, an `awaited` transfer, or a `late` one for an order that has ended. */
export function receivableOf(order: Payable) {
  if (hasBalance(order)) return { kind: 'balance', amount: order.balanceDue.amount } as const
  if (order.paymentMethod !== 'bank_transfer') return null
  if (order.awaitingPayment) return isZero(order.balanceDue.amount) ? null : ({ kind: 'awaited', amount: order.balanceDue.amount } as const)
  // An edited order was confirmed, so its transfer has arrived.
  if (!order.payments?.length || order.edits.length > 0 || !['CANCELLED', 'COMPENSATED'].includes(order.status)) return null
  const amount = remaining(order.total.amount, sumOf(order.payments.map(({ captured }) => captured.amount)))
  return isZero(amount) ? null : ({ kind: 'late', amount } as const)
}

export type Receivable = NonNullable<ReturnType<typeof receivableOf>>

/** Whether an order counts as real although no provider or gift card has paid for it. */
export const mayBeTrial = ({ test, payments }: { test: boolean; payments: readonly { manual: boolean; amount: { amount: string }; captured: { amount: string } }[] | null }) =>
  !test && !!payments?.some(({ manual, amount }) => manual || isZero(amount.amount)) && payments.every(({ manual, captured }) => manual || isZero(captured.amount))
