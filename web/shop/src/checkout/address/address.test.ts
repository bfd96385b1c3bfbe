import { describe, expect, it } from 'vitest'
import { emptyAddress, faultsOf, ofAddress, toForm, toInput, withoutUnused } from './address'
import { homeCountry } from './countries'
import type { CountryRules } from './countryRules'

const CITY = { name: 'CITY', label: 'city', required: true } as const
const QATAR: CountryRules = {
  code: 'QA',
  postalCodePattern: null,
  postalCodeExample: null,
  fields: [CITY],
  regions: [],
}
const AMERICA: CountryRules = {
  code: 'US',
  postalCodePattern: '^(?:\\d{5}(?:\\d{4})?)$',
  postalCodeExample: '95014',
  fields: [CITY, { name: 'REGION', label: 'state', required: true }, { name: 'POSTAL_CODE', label: 'zip', required: true }],
  regions: [{ code: 'OR', name: 'Oregon', nativeName: 'Oregon', printed: 'OR' }],
}

const ada = { ...emptyAddress(), fullName: ' Ada Lovelace ', line1: 'Hauptstr. 1', postalCode: '10115', city: 'Berlin' }
const namesOf = (address: typeof ada, rules?: CountryRules) => faultsOf(address, undefined, rules).map(({ name }) => name)

describe('an address', () => {
  it('is valid with all required fields', () => {
    expect(faultsOf(ada)).toEqual([])
  })

  it('reports missing fields in form order', () => {
    expect(namesOf(emptyAddress(), AMERICA)).toEqual(['fullName', 'line1', 'postalCode', 'city', 'regionCode'])
    expect(namesOf({ ...ada, city: '   ' }, QATAR)).toEqual(['city'])
  })

  it('reports fields that exceed the server’s limits', () => {
    expect(namesOf({ ...ada, phone: '1'.repeat(41), postalCode: '1'.repeat(21) })).toEqual(['postalCode', 'phone'])
  })

  it('follows the rules of its country', () => {
    const portland = { ...ada, city: 'Portland', regionCode: 'oregon', postalCode: '97201 - 1234' }
    expect(namesOf(portland, AMERICA)).toEqual([])
    expect(namesOf({ ...portland, postalCode: 'hello', regionCode: 'Berlin' }, AMERICA)).toEqual(['postalCode', 'regionCode'])
    expect(namesOf({ ...ada, postalCode: '' }, QATAR)).toEqual([])
    expect(withoutUnused(portland, QATAR)).toMatchObject({ city: 'Portland', regionCode: '', postalCode: '' })
  })

  it('defaults to the country of the seller, the locale or the currency', () => {
    const shop = { seller: {}, locale: null, currency: 'USD' }
    expect(homeCountry({ ...shop, seller: { countryCode: 'CA' }, locale: 'en-AU' })).toBe('CA')
    expect(homeCountry({ ...shop, locale: 'en-AU' })).toBe('AU')
    expect(homeCountry(shop)).toBe('US')
  })

  it('starts with a country that the shop ships to', () => {
    expect(emptyAddress({ countries: ['AT', 'DE'] }).countryCode).toBe('DE')
    expect(emptyAddress({ countries: ['AT', 'CH'] }).countryCode).toBe('AT')
  })

  it('shows an unserved country at the country field, whichever field the server names', () => {
    const refusal = (field: string[] | null) => ({ code: 'DESTINATION_NOT_SERVED', field, message: '' })
    for (const field of [null, ['shippingAddress', 'countryCode']]) {
      expect(ofAddress([refusal(field)])).toEqual([refusal(['countryCode'])])
    }
    expect(ofAddress([{ code: 'CART_CHANGED', field: null, message: '' }])).toEqual([])
  })

  it('is trimmed for the server, and round-trips', () => {
    const sent = toInput(ada)
    expect(sent).toMatchObject({ fullName: 'Ada Lovelace', line2: null, phone: null, countryCode: 'DE' })
    expect(toInput(toForm(sent))).toEqual(sent)
  })
})
