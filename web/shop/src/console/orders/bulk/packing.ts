import type { ResultOf } from '@/graphql/tada'
import type { MetadataItem } from '@/ui/metadata'
import type { Origin, ParcelItems } from '../../afterSale/origins'
import { csvDecimal } from '../../parts/files/csv'
import { isShippable, shippingFlagsOf } from '../outcomes'
import type { ConsoleParcel } from '../useOrders'
import type { OrdersToShipQuery } from './documents'
import { ADDRESS_COLUMNS, addressCells } from './orderFile'

export type OrderToShip = ResultOf<typeof OrdersToShipQuery>['ordersByIds'][number]

interface Units {
  unshippedQuantity: number
  requiresShipping?: boolean
}

export const isToPack = (item: Units) => item.requiresShipping === true && item.unshippedQuantity > 0

export const unitsToPack = (items: readonly Units[]) => items.filter(isToPack).reduce((sum, item) => sum + item.unshippedQuantity, 0)

/** Why an order cannot be shipped in bulk. One that needs a review is shipped from its own page. */
export function whyNotShipped(order: OrderToShip, shop: { live: boolean }) {
  if (!isShippable(order)) return 'NOT_SHIPPABLE'
  if (order.stockShortages?.length) return 'SHORT_OF_STOCK'
  return shippingFlagsOf(order).length > 0 || (order.test && shop.live) ? 'NEEDS_REVIEW' : null
}

/** Why an order cannot be marked as delivered in bulk. A pickup's goods leave the shop only then. */
export function whyNotDelivered(order: OrderToShip) {
  if (order.status !== 'SHIPPED') return order.status === 'DELIVERED' ? 'ALREADY_DELIVERED' : 'NOT_DELIVERABLE'
  return order.shippingMethod?.pickup && shippingFlagsOf(order).length > 0 ? 'NEEDS_REVIEW' : null
}

export function whyNoLabel(order: OrderToShip) {
  if (!isShippable(order)) return 'NOT_SHIPPABLE'
  if (order.shippingMethod?.pickup) return 'PICKUP'
  return order.shippingAddress && order.items.some(isToPack) ? null : 'NOTHING_TO_SHIP'
}

/** The weight of the `chosen` units, or else of all unshipped ones. Null if that of one is unknown. */
export function weightGrams({ items }: OrderToShip, chosen?: ParcelItems | null) {
  const unitsOf = (item: (typeof items)[number]) => (chosen ? (chosen.find(({ itemId }) => itemId === item.id)?.quantity ?? 0) : item.unshippedQuantity)
  const grams = items.filter((item) => item.requiresShipping && unitsOf(item) > 0).reduce((sum, item) => sum + (item.product?.shippingWeightGrams ?? NaN) * unitsOf(item), 0)
  return Number.isNaN(grams) ? null : grams
}

export const LABEL_COLUMNS = ['order_number', ...ADDRESS_COLUMNS, 'email', 'weight_kg', 'weight_g', 'cash_on_delivery']

/** The label of a parcel with all unshipped units. */
export function labelRow(order: OrderToShip, region: string) {
  const grams = weightGrams(order)
  const weights = grams === null ? ['', ''] : [csvDecimal((grams / 1000).toFixed(3), region), String(grams)]
  const toCollect = order.current.amountToCollect ? csvDecimal(order.current.amountToCollect.amount, region) : ''
  return [order.number, ...addressCells(order.shippingAddress), order.customerRecord?.email ?? '', ...weights, toCollect]
}

/** The label of a parcel that is already marked as shipped. */
export function parcelLabelRow(order: OrderToShip, parcel: Pick<ConsoleParcel, 'items' | 'amountToCollect'>, region: string) {
  const items = order.items.map((item) => ({ ...item, unshippedQuantity: parcel.items.find(({ itemId }) => itemId === item.id)?.quantity ?? 0 }))
  return labelRow({ ...order, items, current: { amountToCollect: parcel.amountToCollect } }, region)
}

interface PickedItem extends Units {
  name: string
  sku: string | null
  metadata: readonly MetadataItem[]
  product: { id: string; sku: string } | null
  components: readonly { productId: string; name: string; sku: string; quantity: number }[]
}

export interface PickedOrder {
  number: string
  customerNote?: string | null
  items: readonly PickedItem[]
  origin?: Origin
}

/** A bundle is picked as its components. Its metadata stays on the packing slip. */
function unbundled(item: PickedItem): PickedItem[] {
  if (item.components.length === 0) return [item]
  return item.components.map(({ productId: id, name, sku, quantity }) => ({ ...item, name, sku, metadata: [], product: { id, sku }, unshippedQuantity: quantity * item.unshippedQuantity }))
}

/** An order's units to pack, split by location. The location is empty if it is unknown. */
function located({ items, origin }: PickedOrder) {
  const stock = origin?.stock.map((units) => ({ ...units })) ?? []
  return items.filter(isToPack).flatMap(unbundled).flatMap((item) => {
    let left = item.unshippedQuantity
    const parts = stock.filter(({ productId }) => productId === item.product?.id).map((units) => {
      const quantity = Math.min(left, units.quantity)
      left -= quantity
      units.quantity -= quantity
      return { item, locationId: units.locationId, quantity }
    })
    return [...parts, { item, locationId: origin?.locationId ?? '', quantity: left }].filter(({ quantity }) => quantity > 0)
  })
}

/** The units to pack, summed by location and SKU, and sorted by SKU. Custom lines have none, and are summed by name. Other metadata makes another line. */
export function pickLines(orders: readonly PickedOrder[]) {
  const lines = new Map<string, { locationId: string; sku: string; name: string; metadata: readonly MetadataItem[]; quantity: number; orders: Set<string> }>()
  for (const order of orders) {
    for (const { item, locationId, quantity } of located(order)) {
      const sku = item.sku ?? item.product?.sku ?? ''
      const key = JSON.stringify([locationId, sku ? [sku, item.product?.id] : item.name, item.metadata.map((entry) => [entry.key, entry.value])])
      const line = lines.get(key) ?? { locationId, sku, name: item.name, metadata: item.metadata, quantity: 0, orders: new Set<string>() }
      line.quantity += quantity
      line.orders.add(order.number)
      lines.set(key, line)
    }
  }
  return [...lines.values()].sort((a, b) => a.sku.localeCompare(b.sku, 'en', { numeric: true }))
}
