import { describe, expect, it } from 'vitest'
import { formOf, problemsOf, termsOf } from './priceListForm'
import type { PriceListForm, Purpose } from './priceListForm'

const form = formOf({ name: 'Weekend', currencyCode: 'EUR', percentOff: '12.5', priceEnding: '0.99', categoryIds: ['tea'] }, 'de', 'Europe/Zurich')
const variant = { productId: 'mug', sku: 'MUG', name: 'Mug', basePrice: { amount: '9.00', currencyCode: 'EUR' } }

describe('the price list form', () => {
  it('reads times in the shop’s time zone, across a clock change', () => {
    const terms = termsOf({ ...form, startsAt: '2027-03-27T18:07', endsAt: '2027-03-29T00:00' })
    expect(terms).toMatchObject({ startsAt: '2027-03-27T17:07:00.000Z', endsAt: '2027-03-28T22:00:00.000Z' })
  })

  it('sends only the fields of the chosen method', () => {
    expect(termsOf({ ...form, rule: 'rate', exchangeRate: '0,93715' })).toMatchObject({ exchangeRate: '0.93715', percentOff: null, categoryIds: [] })
    expect(termsOf({ ...form, rule: 'rate', exchangeRate: '160' })).toMatchObject({ exchangeRate: '160', priceEnding: '0.99' })
    expect(termsOf({ ...form, rule: 'fixed' })).toMatchObject({ percentOff: null, priceEnding: null })
  })

  it.each<[string, Partial<PriceListForm>, Purpose?]>([
    ['percentOff', { percentOff: '100' }],
    ['categoryIds', { categoryIds: [] }],
    ['exchangeRate', { rule: 'rate', exchangeRate: '0' }],
    ['startsAt', { startsAt: '2027-03-28T02:30' }],
    ['endsAt', { startsAt: '2027-01-01T10:00', endsAt: '2027-01-01T10:00' }],
    ['price-mug', { prices: [{ ...variant, amount: '' }] }],
    ['startsAt', {}, 'sale'],
    ['customerGroupId', {}, 'trade'],
  ])('refuses %s with %j', (name, changes, purpose?) => {
    expect(problemsOf({ ...form, ...changes }, purpose).map((problem) => problem.name)).toEqual([name])
  })
})
