import type { ResultOf } from '@/graphql/tada'
import { isZero, remaining } from '@/ui/money'
import type { Money } from '@/ui/useFormat'
import { WORLD } from '../address/countries'
import type { DestinationFields } from '../documents'

export type Destination = ResultOf<typeof DestinationFields>

/** Each zone applies to carts in one currency. The API lists a converted zone once more. */
const inCurrency = (destinations: readonly Destination[], currencyCode: string) =>
  destinations.filter(({ shipping }) => shipping.currencyCode === currencyCode)

/** A stored zone may have `UK` for `GB`, and Monaco counts as France. */
const ALIASES: Record<string, string> = { GB: 'UK', MC: 'FR' }

/** A country's own zone, or else the rest-of-world zone. */
export function destinationOf(destinations: readonly Destination[], currencyCode: string, countryCode: string) {
  const usable = inCurrency(destinations, currencyCode)
  const to = (code: string | null) => usable.find((one) => one.countryCode === code)
  return to(countryCode) ?? to(ALIASES[countryCode] ?? null) ?? to(null)
}

/** The countries that a cart can ship to. */
export interface Reach {
  /** The countries to choose from. */
  countries: readonly string[]
  isServed: (countryCode: string) => boolean
  /** Whether a shopper from this country has to collect the order. */
  isPickupOnly?: (countryCode: string) => boolean
}

export function reachOf(destinations: readonly Destination[], currencyCode: string): Reach {
  // A shop without shipping zones ships everywhere.
  if (destinations.length === 0) return { countries: WORLD, isServed: () => true }
  const isServed = (countryCode: string) => destinationOf(destinations, currencyCode, countryCode) !== undefined
  return { countries: WORLD.filter(isServed), isServed }
}

/** Whether a cart has items, and none of them is shipped. */
export const shipsNothing = (cart: { items: readonly { product: { requiresShipping: boolean } | null }[] } | null) =>
  !!cart?.items.length && cart.items.every(({ product }) => product?.requiresShipping === false)

/** Extends a reach to all countries, because a pickup needs no zone for the shopper's. */
export const withPickup = ({ isServed }: Reach): Reach => ({
  countries: WORLD,
  isServed: () => true,
  isPickupOnly: (countryCode) => !isServed(countryCode),
})

/** Whether tax is included in a total, added to it, or not charged. */
export type TaxKind = 'added' | 'included' | null

export function taxKindOf(destination: Destination | undefined): TaxKind {
  if (!destination?.chargesTax) return null
  return destination.taxIncluded ? 'included' : 'added'
}

/** What the cart can state about shipping and tax before the address is known. */
export interface CartOutlook {
  shipping: 'free' | 'extra' | { missing: Money }
  isTaxAdded: boolean
}

/**
 * The terms that hold for this country or, without one, for every served country. Null if the shop does not ship there,
 * which the checkout reports.
 */
export function outlookOf(destinations: readonly Destination[], subtotal: Money, countryCode?: string): CartOutlook | null {
  if (destinations.length === 0) return { shipping: 'free', isTaxAdded: false }
  const { currencyCode } = subtotal
  const possible = countryCode
    ? [destinationOf(destinations, currencyCode, countryCode)].filter((found) => found !== undefined)
    : inCurrency(destinations, currencyCode)
  if (possible.length === 0) return null
  const isTaxAdded = possible.some((destination) => taxKindOf(destination) === 'added')
  const [missing, ...others] = new Set(possible.map((destination) => missingOf(destination, subtotal)))
  if (!missing || others.length > 0) return { shipping: 'extra', isTaxAdded }
  return { shipping: isZero(missing) ? 'free' : { missing: { amount: missing, currencyCode } }, isTaxAdded }
}

/** The amount missing for free shipping; null if shipping is never free, or only in some places. */
function missingOf({ shipping, freeFrom, hasSurcharges, isLocal }: Destination, subtotal: Money): string | null {
  if (isLocal) return null
  // Shipping that costs nothing has a threshold of zero.
  const from = isZero(shipping.amount) && !hasSurcharges ? shipping : freeFrom
  return from && remaining(from.amount, subtotal.amount)
}
