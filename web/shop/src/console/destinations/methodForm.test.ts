import { mount } from '@vue/test-utils'
import { describe, expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import { setShop } from '@/shop/useShop'
import texts from './i18n/en.json'
import { methodFormOf, methodInputOf, methodProblemsOf } from './methodForm'
import type { Method, MethodForm } from './methodForm'
import MethodTerms from './MethodTerms.vue'
import { surchargeFormOf, surchargeProblemsOf, surchargesOf } from './surchargeForm'

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })
const terms = {
  name: 'Express',
  pickup: false,
  pickupPlace: null,
  locationId: null,
  description: null,
  price: euros('9.90'),
  freeFrom: euros('100.00'),
  minDays: 0,
  maxDays: 2,
  minWeightGrams: null,
  maxWeightGrams: 2500,
  minSubtotal: euros('20.00'),
  maxSubtotal: null,
  regions: [],
  excludedRegions: ['PM'],
  postalCodes: ['07*', '35000...35999'],
  excludedPostalCodes: [],
}
const method: Method = { id: 'express', countryCode: 'DE', isDefault: false, surcharges: null, ...terms }
const form = methodFormOf(method, 'de')

describe('a shipping method', () => {
  it('is saved as it was loaded', () => {
    expect(methodProblemsOf(form, 'EUR', false)).toEqual([])
    expect(methodInputOf(form, 'EUR')).toEqual(terms)
  })

  it('keeps its surcharges, drops an empty row and refuses a wrong amount', () => {
    const surcharges = { itemPrice: euros('2.00'), classes: [{ shippingClass: null, price: euros('10.00'), itemPrice: null }], highestClassOnly: true, listedClassesOnly: true }
    const typed = surchargeFormOf(surcharges, 'de')
    typed.classes.push({ shippingClass: '', price: '', itemPrice: '' })
    expect([surchargesOf(typed, 'EUR'), surchargeProblemsOf(typed, 'EUR')]).toEqual([surcharges, []])
    typed.classes.push({ shippingClass: 'Bulky', price: 'ten', itemPrice: '' })
    expect(surchargeProblemsOf(typed, 'EUR').map(({ name }) => name)).toEqual(['price2'])
  })

  it('keeps its pickup place and location while it is a pickup', () => {
    const pickupPlace = { countryCode: 'US', regionCode: 'UT', postalCode: '84101', city: null }
    const pickup = methodFormOf({ ...method, pickup: true, pickupPlace, locationId: 'shop' }, 'en')
    expect(methodInputOf(pickup, 'EUR')).toMatchObject({ pickupPlace, locationId: 'shop' })
    expect(methodInputOf({ ...pickup, kind: 'delivery' }, 'EUR')).toMatchObject({ pickupPlace: null, locationId: null })
  })

  it('needs no name if it is the default', () => {
    expect(methodProblemsOf({ ...form, name: '' }, 'EUR', true)).toEqual([])
  })

  it.each<[string, Partial<MethodForm>]>([
    ['name', { name: ' ' }],
    ['price', { price: '' }],
    ['freeFrom', { freeFrom: '1.234' }],
    ['maxDays', { minDays: '3' }],
    ['minWeightGrams', { minWeightGrams: '1.5' }],
    ['maxWeightGrams', { minWeightGrams: '2501' }],
    ['maxSubtotal', { maxSubtotal: '9' }],
  ])('refuses %s with %j', (name, changes) => {
    expect(methodProblemsOf({ ...form, ...changes }, 'EUR', false).map((problem) => problem.name)).toEqual([name])
  })

  it('is listed with its threshold, estimate and limits', () => {
    setShop({ locale: 'en-GB' })
    const i18n = createI18n({ legacy: false, locale: 'en', messages: { en: texts } as never })
    const page = mount(MethodTerms, { props: { method, textOf: (places) => places.join(', ') }, global: { plugins: [i18n] } })
    expect(page.get('p').text()).toBe('Free over €100.00 · Business days: 0–2 · Weight: up to 2.5 kg · Subtotal: from €20.00 · Only: 07*, 35000...35999 · Except: PM')
  })
})
