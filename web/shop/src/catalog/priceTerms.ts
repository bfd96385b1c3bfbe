import { isZero } from '@/ui/money'
import type { Money } from '@/ui/useFormat'

interface Zone {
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
