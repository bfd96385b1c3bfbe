import { digitsOf, fromMinor, sumOf } from '@/ui/money'
import { writeCsv } from '../parts/csv'
import type { Cell } from '../parts/csv'
import { localTime } from '../parts/localTime'
import type { BookedOrder } from './useOrderExport'

const ADDRESS_COLUMNS = [
  ['name', 'fullName'],
  ['company', 'company'],
  ['line1', 'line1'],
  ['line2', 'line2'],
  ['city', 'city'],
  ['region', 'regionCode'],
  ['postal_code', 'postalCode'],
  ['country', 'countryCode'],
] as const

/**
 * `paid` and `refunded` are what became of `total`; `payment` is what the payment provider knows it by. `total` is
 * `subtotal`, `shipping` and `added_tax`, and contains `included_tax`. `subtotal` is after `discount`, and `shipping`
 * after `shipping_discount`.
 */
const COLUMNS = [
  ...['order', 'placed_at_utc', 'state', 'email', 'total', 'currency', 'paid', 'refunded', 'payment'],
  ...['subtotal', 'shipping', 'added_tax', 'included_tax', 'number'],
  ...['shipping', 'billing'].flatMap((kind) => ADDRESS_COLUMNS.map(([column]) => `${kind}_${column}`)),
  ...['discount', 'shipping_discount', 'discount_codes', 'shipping_method'],
]

/** Orders as CSV for accounting, one per row. A shop outside UTC gets its local time as the last column. */
export function toCsv(orders: readonly BookedOrder[], region: string, timeZone = 'UTC') {
  if (timeZone === 'UTC') return writeCsv(COLUMNS, orders.map(lineOf), region)
  const lines = orders.map((order) => [...lineOf(order), localTime(new Date(order.createdAt), timeZone)])
  return writeCsv([...COLUMNS, 'placed_at_local'], lines, region)
}

function lineOf({ id, createdAt, status, customer, total, payments, ...parts }: BookedOrder): Cell[] {
  const paid = payments ?? []
  const zero = fromMinor(0n, digitsOf(total.amount))
  return [
    id,
    new Date(createdAt).toISOString().slice(0, 19).replace('T', ' '),
    status,
    customer?.email ?? '',
    total,
    total.currencyCode,
    { amount: sumOf([zero, ...paid.map(({ captured }) => captured.amount)]) },
    { amount: sumOf([zero, ...paid.map(({ refunded }) => refunded.amount)]) },
    paid.map((payment) => payment.id).join(' '),
    parts.subtotal,
    parts.shippingTotal,
    parts.taxTotal,
    parts.includedTax,
    parts.number,
    ...[parts.shippingAddress, parts.billingAddress].flatMap((address) => ADDRESS_COLUMNS.map(([, field]) => address?.[field] ?? '')),
    parts.discountTotal,
    parts.shippingDiscount,
    parts.discounts.flatMap(({ code }) => code ?? []).join(' '),
    parts.shippingMethod?.name ?? '',
  ]
}
