import { expect, it } from 'vitest'
import { obstacleTo, offeredMethods, opensPage } from './paymentMethods'
import type { Purchase } from './paymentMethods'

const ALL = { pages: [{ paymentMethod: 'hosted' }], bankTransfer: true, testCards: true }

it('the demo defaults to a test card, and any other shop to the hosted page', () => {
  expect(offeredMethods(ALL, true)[0]).toBe('pm_card_visa')
  expect(offeredMethods(ALL, true)).toContain('hosted')
  expect(offeredMethods(ALL, false)).toEqual(['hosted', 'bank_transfer', 'pm_card_visa', 'pm_card_chargeDeclined'])
})

it('only what the shop accepts is offered', () => {
  expect(offeredMethods({ ...ALL, testCards: false }, true)).toEqual(['hosted', 'bank_transfer'])
  expect(offeredMethods({ pages: [], bankTransfer: false, testCards: false }, false)).toEqual([])
})

it('any page that the server lists is offered and opened', () => {
  expect(offeredMethods({ ...ALL, pages: [...ALL.pages, { paymentMethod: 'app_1' }] }, true).filter(opensPage)).toEqual(['hosted', 'app_1'])
})

it.each<[string, Partial<Purchase>, string | null]>([
  ['cash_on_delivery', {}, null],
  ['cash_on_delivery', { total: { amount: '100.01', currencyCode: 'EUR' } }, 'total'],
  ['cash_on_delivery', { total: { amount: '1.00', currencyCode: 'USD' } }, 'currency'],
  ['cash_on_delivery', { countryCode: 'AT' }, 'country'],
  ['cash_on_delivery', { handover: 'pickup' }, 'shipping'],
  ['cash_on_delivery', { buysGiftCards: true }, 'giftCards'],
  ['pay_at_pickup', {}, 'pickup'],
  ['pay_at_pickup', { handover: 'pickup', countryCode: 'AT' }, null],
  ['paypal', { buysGiftCards: true }, null],
])('the obstacle to %s for %j is %s', (method, change, obstacle) => {
  const total = { amount: '100.00', currencyCode: 'EUR' }
  const purchase: Purchase = { total, countryCode: 'DE', handover: 'shipping', buysGiftCards: false, ...change }
  expect(obstacleTo(method, purchase, { countryCodes: ['DE'], maxTotal: total })).toBe(obstacle)
})
