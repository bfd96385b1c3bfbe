import { expect, it, vi } from 'vitest'
import type { Destination } from '@/checkout/shipping/destinations'
import { shippingCurrency } from '@/checkout/shipping/useShippingMarket'
import { isShopping, shopperHeaders } from '@/graphql/shopperHeaders'
import { keyOf, market, setMarkets } from './market'

vi.mock('@/app/i18n/preferred', () => ({ browserLanguages: ['fr-CH'], languageHeader: {}, isConsolePath: () => false }))

const ELSEWHERE = { countryCode: null, currencyCode: 'EUR', currencyCodes: ['EUR', 'USD'] }
const SWISS = { countryCode: 'CH', currencyCode: 'CHF', currencyCodes: ['CHF', 'EUR', 'USD'] }

function start(stored: string, offered = [ELSEWHERE, SWISS]) {
  const [countryCode = null, currencyCode = null] = stored.split(' ')
  market.value = { countryCode, currencyCode }
  setMarkets(offered)
}

it.each([
  ['', 'CH CHF', [ELSEWHERE, SWISS]],
  ['', null, [ELSEWHERE]],
  ['CH EUR', 'CH EUR', [ELSEWHERE, SWISS]],
  ['CH CHF', 'CH EUR', [ELSEWHERE]],
  ['CH CHF', null, []],
])('a Swiss browser that has stored "%s" shops in %s', (stored, expected, offered) => {
  start(stored, offered)
  expect(keyOf(market.value)).toBe(expected)
})

it.each([
  ['DE EUR', 'CH', 'CHF'],
  ['CH EUR', 'CH', 'CHF'],
  ['CH CHF', 'DE', 'EUR'],
  ['DE EUR', 'US', 'USD'],
  ['DE EUR', 'JP', undefined],
])('a shopper in %s who ships to %s pays in %s', (stored, country, expected) => {
  const zones = Object.entries({ DE: 'EUR', CH: 'CHF', US: 'USD' }).map(([countryCode, currencyCode]) => ({ countryCode, shipping: { currencyCode } }))
  start(stored)
  expect(shippingCurrency(zones as Destination[], country)).toBe(expected)
})

it('only the storefront sends its market', () => {
  start('CH CHF')
  expect(shopperHeaders.value).toEqual({ 'Prost-Country': 'CH', 'Prost-Currency': 'CHF' })
  isShopping.value = false
  expect(shopperHeaders.value).toEqual({})
})
