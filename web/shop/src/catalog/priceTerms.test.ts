import { expect, it } from 'vitest'
import { priceTermsOf, shoppersTermsOf } from './priceTerms'

const zone = (amount: string, chargesTax: boolean, taxIncluded: boolean) => ({ shipping: { amount, currencyCode: 'EUR' }, chargesTax, taxIncluded })

it.each([
  [[], 'noTax', 'withShipping'],
  [[zone('0.00', true, true)], 'withTax', 'withShipping'],
  [[zone('0.00', true, true), zone('9.00', false, false)], 'withTax', 'withoutShipping'],
  [[zone('4.90', true, false)], 'withoutTax', 'withoutShipping'],
  [[zone('4.90', true, true), zone('30.00', true, false)], 'taxVaries', 'withoutShipping'],
])('says only what holds in every zone (%#)', (zones, tax, shipping) => {
  expect(priceTermsOf(zones, 'EUR')).toEqual({ tax, shipping })
})

it('says nothing about a currency that no zone has', () => {
  expect(priceTermsOf([zone('4.90', true, true)], 'USD')).toBeNull()
})

it.each([
  [null, ['DE', 'DE'], 'withTax'],
  [null, ['US', 'DE'], 'withTax'],
  [null, ['GB', 'DE'], 'withoutTax'],
  ['DE', ['GB', 'DE'], 'withTax'],
  [null, [undefined, null], 'taxVaries'],
])('gives the tax note of the country %s, or else of %j', (chosen, likely, tax) => {
  const zones = [{ ...zone('4.90', true, true), countryCode: 'DE' }, { ...zone('9.00', true, false), countryCode: 'GB' }]
  expect(shoppersTermsOf(zones, 'EUR', chosen, likely)?.tax).toBe(tax)
})
