import type { ResultOf } from '@/graphql/tada'
import type { ShelfFields } from './documents'

type Variant = ResultOf<typeof ShelfFields>

export interface StockedItem {
  id: string
  unshippedQuantity: number
  product: Variant | null
  components: readonly { quantity: number; product: Variant | null }[]
}

export type ParcelItems = readonly { itemId: string; quantity: number }[]

/** The units of each counted variant that leave with `chosen`, or else with all unshipped units. Bundles count as their components. */
export function goodsOf(items: readonly StockedItem[], chosen?: ParcelItems | null) {
  const goods = new Map<string, { variant: Variant; units: number }>()
  for (const item of items) {
    const count = chosen ? (chosen.find(({ itemId }) => itemId === item.id)?.quantity ?? 0) : item.unshippedQuantity
    for (const { product, quantity } of item.components.length > 0 ? item.components : [{ product: item.product, quantity: 1 }]) {
      if (count === 0 || !product?.stock?.levels.length || product.stockPolicy === 'UNTRACKED') continue
      goods.set(product.id, { variant: product, units: (goods.get(product.id)?.units ?? 0) + count * quantity })
    }
  }
  return [...goods.values()]
}

type Goods = ReturnType<typeof goodsOf>

/** The units that are not on hand at a location. */
export const lackingAt = (goods: Goods, id: string) =>
  goods
    .map(({ variant: { name, stock }, units }) => ({ name, quantity: units - Math.max(0, stock?.levels.find(({ locationId }) => locationId === id)?.onHand ?? 0) }))
    .filter(({ quantity }) => quantity > 0)

/**
 * The first location that has all the goods: that of the pickup, then those that sell online, then the others. If none has
 * them or their stock is unknown, it is that of the pickup, or else empty, which lets the server take from several.
 */
export function proposedOrigin(goods: Goods, locations: readonly { id: string; sellsOnline: boolean }[], pickupId?: string | null) {
  const rank = ({ id, sellsOnline }: (typeof locations)[number]) => (id === pickupId ? 0 : sellsOnline ? 1 : 2)
  const ranked = [...locations].sort((a, b) => rank(a) - rank(b)).map(({ id }) => id)
  return ranked.find((id) => goods.length > 0 && lackingAt(goods, id).length === 0) ?? ranked.find((id) => id === pickupId) ?? ''
}

/** Where a parcel's units are: those in `stock` at their locations, and all others at `locationId`. */
export interface Origin {
  locationId: string
  stock: readonly { productId: string; locationId: string; quantity: number }[]
}

/**
 * Predicts the server's choice for parcels without a location, each after the one before: the first location, and then the others
 * that sell online. Returns the units that each parcel takes from those others.
 */
export function takenElsewhere(parcels: readonly Goods[], locations: readonly { id: string; sellsOnline: boolean }[]) {
  const gone = new Map<string, number>()
  return parcels.map((goods) =>
    goods.flatMap(({ variant: { id: productId, name, stock }, units }) => {
      const earlier = gone.get(productId) ?? 0
      gone.set(productId, earlier + units)
      let reached = 0
      return locations.filter(({ sellsOnline }) => sellsOnline).flatMap(({ id: locationId }, index) => {
        const from = Math.max(reached, earlier)
        reached += Math.max(0, stock?.levels.find((level) => level.locationId === locationId)?.onHand ?? 0)
        const quantity = Math.min(reached, earlier + units) - from
        return index > 0 && quantity > 0 ? [{ productId, name, locationId, quantity }] : []
      })
    }),
  )
}

/** The location of an order's last parcel, to which its units are likely to return. Empty if it named none. */
export const lastOrigin = (parcels: readonly { cancelledAt: string | null; locationId: string | null }[]) =>
  parcels.filter(({ cancelledAt }) => !cancelledAt).at(-1)?.locationId ?? ''
