import { describe, expect, it } from 'vitest'
import { emptyAddress } from './address'
import { openSteps, stepOf } from './steps'

const address = { ...emptyAddress(), fullName: 'Ada', line1: 'Hauptstr. 1', postalCode: '10115', city: 'Berlin' }

describe('checkout steps', () => {
  it('unlock in order', () => {
    expect(openSteps({ address: null, paymentMethod: null })).toEqual(['address'])
    expect(openSteps({ address, paymentMethod: null })).toEqual(['address', 'payment'])
    expect(openSteps({ address, paymentMethod: 'pm_card_visa' })).toEqual(['address', 'payment', 'review'])
  })

  it('redirect to the first incomplete step', () => {
    expect(stepOf('review', openSteps({ address: null, paymentMethod: 'pm_card_visa' }))).toBe('address')
    expect(stepOf('review', openSteps({ address, paymentMethod: null }))).toBe('payment')
    expect(stepOf('review', openSteps({ address: { ...address, line1: '' }, paymentMethod: 'pm_card_visa' }))).toBe('address')
  })

  it('return to the address if the shop no longer ships there', () => {
    const entered = { address, paymentMethod: 'pm_card_visa' }
    expect(openSteps(entered, (countryCode) => countryCode === 'DE')).toEqual(['address', 'payment', 'review'])
    expect(openSteps(entered, (countryCode) => countryCode === 'AT')).toEqual(['address'])
  })

  it('allow going back to any earlier step', () => {
    expect(stepOf('address', openSteps({ address, paymentMethod: 'pm_card_visa' }))).toBe('address')
    expect(stepOf('', openSteps({ address: null, paymentMethod: null }))).toBe('address')
  })
})
