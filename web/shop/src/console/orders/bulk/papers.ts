import type { ResultOf } from '@/graphql/tada'
import type { Origin } from '../../afterSale/origins'
import { slipLines } from '../../afterSale/progress'
import { isPrintable } from '../../labels/labels'
import { isShippable } from '../outcomes'
import type { OrdersToPrintQuery } from './documents'
import { isToPack } from './packing'
import type { PickedOrder } from './packing'

export type OrderToPrint = ResultOf<typeof OrdersToPrintQuery>['ordersByIds'][number]

type Papers = { order: OrderToPrint; obstacle: string | null } & Partial<ReturnType<typeof newestParcel>>

function newestParcel(order: OrderToPrint) {
  const isGoods = ({ itemId }: { itemId: string }) => order.items.some(({ id, requiresShipping }) => id === itemId && requiresShipping)
  const parcel = order.fulfillments.findLast(({ cancelledAt, items }) => !cancelledAt && items.some(isGoods))
  return { parcel, label: order.labels?.find((it) => it.fulfillmentId === parcel?.id && isPrintable(it)) }
}

const hasRest = (order: OrderToPrint) => isShippable(order) && order.items.some(isToPack)

/** The papers of an order's newest parcel with goods. `obstacle` leaves the order out. */
export function parcelPapersOf(order: OrderToPrint): Papers {
  const newest = newestParcel(order)
  const obstacle = !hasRest(order) ? 'NO_PAPERS' : order.stockShortages?.length ? 'SHORT_OF_STOCK' : 'NOT_SHIPPED'
  return { order, ...newest, obstacle: newest.parcel ? null : obstacle }
}

/** The papers of the units that can be packed, or else of the newest parcel. */
export const papersOf = (order: OrderToPrint): Papers => (hasRest(order) && !order.stockShortages?.length ? { order, obstacle: null } : parcelPapersOf(order))

/** The goods of an order's papers, and their locations: the `planned` ones, or those that its parcel took them from. */
export function pickedOrder({ order, parcel }: Papers, planned: Origin | undefined, defaultId: string): PickedOrder {
  if (!parcel) return { ...order, origin: planned }
  const items = slipLines<OrderToPrint['items'][number]>(order, parcel).map((item) => ({ ...item, unshippedQuantity: item.packed }))
  if (parcel.locationId) return { ...order, items, origin: { locationId: parcel.locationId, stock: [] } }
  return { ...order, items, origin: order.shippedStock ? { locationId: defaultId, stock: order.shippedStock } : undefined }
}
