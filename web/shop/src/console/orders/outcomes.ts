import { isZero } from '@/ui/money'
import type { Tone } from '../parts/tones'

interface Look {
  icon: string
  tone: Tone
}

const UNKNOWN: Look = { icon: 'i-lucide-circle-help', tone: 'quiet' }

/** The icon and tone of each order and fulfilment status. STUCK is a saga status. */
const STATUS_LOOKS: Record<string, Look> = {
  UNFULFILLED: { icon: 'i-lucide-package', tone: 'warning' },
  PARTIALLY_FULFILLED: { icon: 'i-lucide-package-open', tone: 'warning' },
  NOTHING_TO_SHIP: { icon: 'i-lucide-minus', tone: 'quiet' },
  CONFIRMED: { icon: 'i-lucide-circle-check', tone: 'good' },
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

/** Paid, and to be packed. */
export const isShippable = ({ status, fulfillmentStatus }: Progress) => status === 'CONFIRMED' && fulfillmentStatus !== 'NOTHING_TO_SHIP'

/** Prost only records the refunds of such an order. Staff send the money. */
export const isPaidByTransfer = ({ paymentMethodKind }: { paymentMethodKind: string }) => paymentMethodKind === 'BANK_TRANSFER'

/** An order with its payments' flags and its returns, where the query asks for them. */
export interface Flagged {
  id: string
  payments?: readonly { flags: readonly string[] }[] | null
  returns?: readonly { status: string; withdrawalId: string | null }[]
}

/** The reasons to review an order before shipping it. */
export const flagsOf = ({ payments, returns }: Flagged) => [
  ...(returns?.some(({ status, withdrawalId }) => withdrawalId && status === 'REQUESTED') ? ['WITHDRAWN'] : []),
  ...(payments?.flatMap(({ flags }) => flags) ?? []),
]

/** Paid, and either unshipped or in transit. */
export const isSold = (status: string) => ['CONFIRMED', 'SHIPPED', 'DELIVERED'].includes(status)

export const lookOfStatus = (status: string) => STATUS_LOOKS[status] ?? UNKNOWN
export const lookOfDelivery = (outcome: string) => DELIVERY_LOOKS[outcome] ?? UNKNOWN

/** The icon and tone of each payment status. */
const PAYMENT_LOOKS: Record<string, Look> = {
  PENDING: { icon: 'i-lucide-circle-dashed', tone: 'busy' },
  AUTHORIZED: { icon: 'i-lucide-circle-dot-dashed', tone: 'busy' },
  CAPTURED: { icon: 'i-lucide-circle-check', tone: 'good' },
  PAID: { icon: 'i-lucide-circle-check', tone: 'good' },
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
export function shownStatus({ status, fulfillmentStatus }: Progress) {
  if (status === 'FAILED') return 'COMPENSATED'
  return ['SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLING', 'CANCELLED'].includes(status) ? status : fulfillmentStatus
}

interface Transferred {
  status: string
  awaitingPayment: boolean
  paymentMethodKind: string
  payments: readonly { captured: { amount: string } }[] | null
}

/** Whether a bank transfer can still be recorded: `awaited`, or `late` once its order is cancelled or has expired. */
export function transferOf({ status, awaitingPayment, paymentMethodKind, payments }: Transferred) {
  if (paymentMethodKind !== 'BANK_TRANSFER' || payments?.some(({ captured }) => !isZero(captured.amount))) return null
  if (awaitingPayment) return 'awaited'
  return payments?.length && ['CANCELLED', 'COMPENSATED'].includes(status) ? 'late' : null
}
