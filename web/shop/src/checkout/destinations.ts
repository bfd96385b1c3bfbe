import type { ResultOf } from '@/graphql/tada'
import { isZero, remaining } from '@/ui/money'
import type { Money } from '@/ui/useFormat'
import { WORLD, standardCode } from './countries'
import type { DestinationFields } from './documents'

export type Destination = ResultOf<typeof DestinationFields>

/** Each of these is for carts in one currency. */
const inCurrency = (destinations: readonly Destination[], currencyCode: string) =>
  destinations.filter(({ shipping }) => shipping.currencyCode === currencyCode)

/** What holds for a country: its own terms, or those of everywhere else. */
export function destinationOf(destinations: readonly Destination[], currencyCode: string, countryCode: string) {
  const usable = inCurrency(destinations, currencyCode)
  const to = (code: string | null) => usable.find((one) => one.countryCode === code)
  return to(countryCode) ?? (countryCode === 'GB' ? to('UK') : undefined) ?? to(null)
}

/** Where a cart can go. */
export interface Reach {
  /** The countries to choose from. */
  countries: readonly string[]
  isServed: (countryCode: string) => boolean
}

export function reachOf(destinations: readonly Destination[], currencyCode: string): Reach {
  // A shop without shipping zones ships everywhere.
  if (destinations.length === 0) return { countries: WORLD, isServed: () => true }
  const usable = inCurrency(destinations, currencyCode)
  const isEverywhere = usable.some(({ countryCode }) => countryCode === null)
  const named = usable.map(({ countryCode }) => standardCode(countryCode ?? ''))
  return {
    countries: isEverywhere ? WORLD : WORLD.filter((code) => named.includes(code)),
    isServed: (countryCode) => destinationOf(destinations, currencyCode, countryCode) !== undefined,
  }
}

/** Which tax a sum tells of. Of none, it says nothing. */
export type TaxKind = 'added' | 'included' | null

export function taxKindOf(destination: Destination | undefined): TaxKind {
  if (!destination?.chargesTax) return null
  return destination.taxIncluded ? 'included' : 'added'
}

/** What a cart can say of shipping and tax before it is known for sure where it goes. */
export interface CartOutlook {
  shipping: 'free' | 'extra' | { missing: Money }
  isTaxAdded: boolean
}

/**
 * What is true wherever the cart may go: to this country, or, if none is known, to any that is served. Null if nothing is
 * sent there; that is for the checkout to say.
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

/** How much more has to be in the cart for free shipping; null if it is never free. */
function missingOf({ shipping, freeFrom }: Destination, subtotal: Money): string | null {
  // What costs nothing is free from nothing on.
  const from = isZero(shipping.amount) ? shipping : freeFrom
  return from && remaining(from.amount, subtotal.amount)
}
