import { isZero } from '@/ui/money'
import type { Money } from '@/ui/useFormat'

interface Zone {
  countryCode?: string | null
  shipping: Money
  chargesTax: boolean
  hasSurcharges?: boolean
  taxIncluded: boolean
}

/** What prices in a currency include, in every shipping zone. Null if the shop ships nothing in that currency. */
export function priceTermsOf(zones: readonly Zone[], currencyCode: string) {
  const usable = zones.filter(({ shipping }) => shipping.currencyCode === currencyCode)
  if (zones.length > 0 && usable.length === 0) return null
  const taxed = usable.filter(({ chargesTax }) => chargesTax)
  const [tax = 'noTax', other] = new Set(taxed.map(({ taxIncluded }) => (taxIncluded ? 'withTax' : 'withoutTax')))
  return {
    tax: other ? 'taxVaries' : tax,
    shipping: usable.every(({ shipping, hasSurcharges }) => isZero(shipping.amount) && !hasSurcharges) ? 'withShipping' : 'withoutShipping',
  }
}

/**
 * The terms for a shopper. One who has chosen no country gets the tax note of the first of the `likely` countries that has a zone,
 * if the zones disagree.
 */
export function shoppersTermsOf(zones: readonly Zone[], currencyCode: string, chosen: string | null, likely: readonly (string | null | undefined)[]) {
  const of = (country: string | null) => zones.filter(({ countryCode = null }) => countryCode === country)
  const own = chosen ? [of(chosen), of(null)].find((found) => found.length > 0) : undefined
  const terms = priceTermsOf(own ?? zones, currencyCode)
  const guessed = likely.flatMap((country) => (country && of(country).length > 0 ? (priceTermsOf(of(country), currencyCode) ?? []) : []))[0]
  return terms?.tax === 'taxVaries' && guessed ? { ...terms, tax: guessed.tax } : terms
}
