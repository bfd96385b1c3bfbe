import { describe, expect, it } from 'vitest'
import { SEVERAL, formOf, toInput, toSeveralInput } from './destinationForm'
import type { DestinationForm } from './destinationForm'

const asTyped = (amount: string) => amount
const form: DestinationForm = {
  countryCode: 'DE',
  name: '',
  rates: {},
  hasOneRate: false,
  currencyCode: 'EUR',
  shipping: '4,9',
  freeFrom: '50',
  taxPercent: '19',
  taxIncluded: true,
  shippingTax: 'PROPORTIONAL',
  shippingExcludesTax: false,
  shippingTaxClass: '',
  taxCategory: '',
  exemptionReason: '',
}

describe('a shipping zone', () => {
  it('is sent with the decimal places of its currency', () => {
    const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })
    const sent = { countryCode: 'DE', shipping: euros('4.90'), freeFrom: euros('50.00'), taxPercent: '19.0000', taxIncluded: true }
    expect(toInput(form)).toEqual({ ...sent, shippingTax: 'PROPORTIONAL', shippingExcludesTax: false, shippingTaxClass: '' })
    expect(toInput({ ...form, currencyCode: 'JPY', shipping: '900' })?.shipping).toEqual({ amount: '900', currencyCode: 'JPY' })
  })

  it('defaults to the rest of the world and no free shipping', () => {
    expect(toInput({ ...form, countryCode: '', freeFrom: ' ' })).toMatchObject({ countryCode: null, freeFrom: null })
  })

  it('round-trips through the form', () => {
    const shipping = { amount: '4.90', currencyCode: 'EUR' }
    const destination = { countryCode: null, shipping, freeFrom: null, taxPercent: '8.25', taxIncluded: false, shippingTax: 'UNTAXED' as const, shippingExcludesTax: true, shippingTaxClass: 'standard' }
    const zone = { ...destination, chargesTax: true, hasSurcharges: false, isLocal: false, taxCategory: null, exemptionReason: null, zoneId: null, zoneName: null, countries: [] }
    expect(toInput(formOf(zone, asTyped))).toEqual({ ...destination, taxPercent: '8.2500' })
  })

  it('gives a reason only for a rate of 0, and an exemption needs its text', () => {
    const exempt = { taxCategory: 'EXEMPT', exemptionReason: 'Small business' } as const
    expect(toInput({ ...form, ...exempt, taxPercent: '0' })).toMatchObject(exempt)
    expect(toInput({ ...form, ...exempt })).not.toHaveProperty('taxCategory')
    expect(toInput({ ...form, ...exempt, taxPercent: '0', exemptionReason: ' ' })).toBeNull()
  })

  it('of several countries has a rate for each, or one for all', () => {
    const several = { ...form, countryCode: SEVERAL, rates: { FI: '25,5', NO: '0' }, taxCategory: 'EXPORT' as const }
    expect(toSeveralInput(several)).toMatchObject({ countryCodes: ['FI', 'NO'], taxPercents: [{ taxPercent: '25.5000' }, { taxPercent: '0.0000' }], taxCategory: 'EXPORT' })
    expect(toSeveralInput({ ...several, hasOneRate: true })).toMatchObject({ taxPercent: '19.0000', taxPercents: [] })
    expect(toSeveralInput({ ...several, rates: { FI: '25', NO: '' } })).toBeNull()
    expect(toSeveralInput({ ...several, rates: {}, hasOneRate: true })).toBeNull()
  })

  it.each([
    { shipping: '' },
    { shipping: '-1' },
    { shipping: '4.901' },
    { freeFrom: 'much' },
    { taxPercent: '100.001' },
    { taxPercent: '19.00001' },
    { taxPercent: '' },
    { currencyCode: '' },
  ])('is invalid with %j', (changes) => {
    expect(toInput({ ...form, ...changes })).toBeNull()
  })
})
