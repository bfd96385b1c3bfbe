import { describe, expect, it } from 'vitest'
import { destinationOf, outlookOf, reachOf, taxKindOf } from './destinations'
import type { Destination } from './destinations'

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })

const to = (countryCode: string | null, changes: Partial<Destination> = {}): Destination => ({
  countryCode,
  shipping: euros('4.90'),
  freeFrom: null,
  taxPercent: '19',
  chargesTax: true,
  hasSurcharges: false,
  isLocal: false,
  taxIncluded: true,
  ...changes,
})

const IN_FRANCS = to('CH', { shipping: { amount: '9.00', currencyCode: 'CHF' } })

describe('a cart ships', () => {
  it('to Monaco on the terms of France', () => {
    expect(destinationOf([to(null), to('FR')], 'EUR', 'MC')?.countryCode).toBe('FR')
  })

  it('everywhere if there are no zones', () => {
    const { countries, isServed } = reachOf([], 'EUR')
    expect(countries).toContain('DE')
    expect(countries).toContain('AU')
    expect(isServed('AU')).toBe(true)
  })

  it('to the zones in its currency', () => {
    const { countries, isServed } = reachOf([to('AT'), to('DE'), IN_FRANCS], 'EUR')
    expect(countries).toEqual(['AT', 'DE'])
    const stored = reachOf([to('UK'), to('XX')], 'EUR')
    expect([stored.countries, stored.isServed('GB')]).toEqual([['GB'], true])
    expect(['AT', 'CH', 'FR'].map(isServed)).toEqual([true, false, false])
  })

  it('everywhere if there is a rest-of-world zone', () => {
    const { countries, isServed } = reachOf([to('DE'), to(null)], 'EUR')
    expect(countries).toHaveLength(252)
    expect(isServed('AU')).toBe(true)
  })

  it('on its country’s terms rather than the rest of the world’s', () => {
    const [home, elsewhere] = [to('DE'), to(null, { shipping: euros('30.00') })]
    expect(destinationOf([home, elsewhere], 'EUR', 'DE')).toBe(home)
    expect(destinationOf([home, elsewhere], 'EUR', 'US')).toBe(elsewhere)
  })
})

describe('tax', () => {
  it('of a zone is included, added or absent', () => {
    const kinds = [to('DE'), to('US', { taxIncluded: false }), to('AE', { chargesTax: false }), undefined].map(taxKindOf)
    expect(kinds).toEqual(['included', 'added', null, null])
  })
})

describe('a cart’s shipping note', () => {
  const free = to('DE', { shipping: euros('0.00') })
  const freeFrom = (amount: string) => to('AT', { freeFrom: euros(amount) })
  const missing = (amount: string) => ({ missing: euros(amount) })

  it.each([
    ['is free without zones', [], undefined, 'free'],
    ['is free if every zone is free', [free, freeFrom('20.00')], undefined, 'free'],
    ['is extra if any zone charges', [free, to('AT')], undefined, 'extra'],
    ['is extra if only items have a price', [{ ...free, hasSurcharges: true }], undefined, 'extra'],
    ['names the amount missing for free shipping if all zones agree', [freeFrom('50.00'), to('DE', { freeFrom: euros('50.00') })], undefined, missing('29.50')],
    ['names no amount if the zones differ', [freeFrom('50.00'), to('DE', { freeFrom: euros('90.00') })], undefined, 'extra'],
    ['is extra if only local delivery is free', [{ ...freeFrom('20.00'), isLocal: true }], 'AT', 'extra'],
    ['follows the entered country', [free, freeFrom('50.00')], 'AT', missing('29.50')],
    ['is absent for an unserved country', [free], 'AT', undefined],
    ['is absent if no zone has its currency', [IN_FRANCS], undefined, undefined],
  ])('%s', (_, destinations, countryCode, shipping) => {
    expect(outlookOf(destinations, euros('20.50'), countryCode)?.shipping).toEqual(shipping)
  })

  it('mentions tax that will be added', () => {
    const taxed = to('US', { taxPercent: '0', taxIncluded: false })
    expect(outlookOf([free, taxed], euros('20.50'))?.isTaxAdded).toBe(true)
    expect(outlookOf([free, taxed], euros('20.50'), 'DE')?.isTaxAdded).toBe(false)
  })
})
