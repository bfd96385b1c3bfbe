import type { ResultOf } from '@/graphql/tada'
import { digitsOfCurrency, fromMinor, toMinor } from '@/ui/money'
import { csvDecimal } from '../../parts/files/csv'
import type { OrderExportQuery } from './documents'

export type ExportedOrder = ResultOf<typeof OrderExportQuery>['orders']['edges'][number]['node']

const ADDRESS = {
  name: 'fullName',
  company: 'company',
  address_1: 'line1',
  address_2: 'line2',
  postal_code: 'postalCode',
  city: 'city',
  region: 'regionCode',
  country: 'countryCode',
  phone: 'phone',
} as const
const ITEM_AMOUNTS = { item_price: 'unitPrice', item_discount: 'discount', item_tax: 'tax', item_total: 'total' } as const
const ORDER_AMOUNTS = { discount: 'discountTotal', subtotal: 'subtotal', shipping: 'shippingTotal', added_tax: 'taxTotal', included_tax: 'includedTax', total: 'total' } as const
const CURRENT_AMOUNTS = { current_total: 'total', current_added_tax: 'taxTotal', current_included_tax: 'includedTax', paid: 'paid', paid_back: 'refunded', due: 'due' } as const

export const ADDRESS_COLUMNS = Object.keys(ADDRESS)
export const addressCells = (address: ExportedOrder['shippingAddress']) => Object.values(ADDRESS).map((field) => address?.[field] ?? '')

export const ORDER_COLUMNS = [
  ...['order_number', 'date', 'customer', 'email', 'status', 'payment_status', 'fulfillment_status', 'tags', 'test', 'currency'],
  ...Object.keys(ORDER_AMOUNTS),
  ...['refunded', 'item_name', 'item_sku', 'item_quantity', 'item_cancelled'],
  ...Object.keys(ITEM_AMOUNTS),
  'shipping_method',
  ...['shipping', 'billing'].flatMap((kind) => ADDRESS_COLUMNS.map((column) => `${kind}_${column}`)),
  ...Object.keys(CURRENT_AMOUNTS),
  ...['item_current_quantity', 'item_current_total', 'item_metadata', 'held'],
]

function refundedOf({ refunds, total }: ExportedOrder): string {
  const digits = digitsOfCurrency(total.currencyCode)
  const paid = refunds.filter(({ status }) => status === 'SUCCEEDED')
  return fromMinor(paid.reduce((sum, { amount }) => sum + (toMinor(amount.amount, digits) ?? 0n), 0n), digits)
}

/** A row per line item. Only the first has the order's amounts, so that their columns can be summed. */
export function orderRows(order: ExportedOrder, region: string, timeZone: string): string[][] {
  // Swedish dates read 2026-11-20 14:03:07, which every spreadsheet understands.
  const date = new Date(order.createdAt).toLocaleString('sv-SE', { timeZone })
  const currentOf = (id: string) => order.current.items.find(({ item }) => item.id === id)
  return order.items.map((item, index) => [
    order.number,
    date,
    order.customerRecord?.name ?? order.shippingAddress?.fullName ?? '',
    order.customerRecord?.email ?? '',
    order.status.toLowerCase(),
    order.paymentStatus?.toLowerCase() ?? '',
    order.fulfillmentStatus.toLowerCase(),
    order.tags?.join(', ') ?? '',
    String(order.test),
    order.total.currencyCode,
    ...Object.values(ORDER_AMOUNTS).map((field) => (index === 0 ? csvDecimal(order[field].amount, region) : '')),
    index === 0 ? csvDecimal(refundedOf(order), region) : '',
    item.name,
    item.sku ?? '',
    String(item.quantity),
    String(item.cancelledQuantity),
    ...Object.values(ITEM_AMOUNTS).map((field) => csvDecimal(item[field].amount, region)),
    order.shippingMethod?.name ?? '',
    ...addressCells(order.shippingAddress),
    ...addressCells(order.billingAddress ?? order.shippingAddress),
    ...Object.values(CURRENT_AMOUNTS).map((field) => (index === 0 ? csvDecimal(order.current[field].amount, region) : '')),
    String(currentOf(item.id)?.quantity ?? 0),
    csvDecimal(currentOf(item.id)?.total.amount ?? '0', region),
    item.metadata.map(({ key, value }) => `${key}: ${value}`).join(', '),
    index === 0 ? csvDecimal(order.current.held?.amount ?? fromMinor(0n, digitsOfCurrency(order.total.currencyCode)), region) : '',
  ])
}
