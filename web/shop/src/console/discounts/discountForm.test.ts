import { describe, expect, it } from 'vitest'
import { changesOf, formOf, problemsOf, termsOf } from './discountForm'
import type { DiscountForm } from './discountForm'

const form: DiscountForm = { ...formOf(undefined, 'EUR', 'en'), code: ' SAVE10 ', percent: '10' }

describe('the discount form', () => {
  it('needs only a code and a value', () => {
    expect(problemsOf(form)).toEqual([])
    expect(termsOf(form)).toMatchObject({ code: 'SAVE10', target: 'ORDER', percent: '10.000', amount: null, usageLimit: null, combinable: true })
  })

  it('does not send hidden fields', () => {
    const terms = termsOf({ ...form, method: 'automatic', kind: 'amount', amount: '5,5', scope: 'all', categoryIds: ['tea'] })
    expect(terms).toMatchObject({ code: null, percent: null, amount: { amount: '5.50', currencyCode: 'EUR' }, categoryIds: [] })
  })

  it('sends Buy X, get Y as a product discount, and clears it for another target', () => {
    const offer: DiscountForm = { ...form, target: 'BUY_X_GET_Y', buys: { ...form.buys, scope: 'some', categoryIds: ['tea'] } }
    expect(termsOf(offer)).toMatchObject({ target: 'PRODUCT', categoryIds: [], buyXGetY: { buyQuantity: 2, getQuantity: 1, categoryIds: ['tea'] } })
    expect(changesOf({ ...offer, target: 'PRODUCT' }, offer)).toEqual({ buyXGetY: null })
  })

  it('is limited to countries, and opened again', () => {
    const limited = { ...form, countryCodes: 'DE,AT' }
    expect([changesOf(limited, form), changesOf(form, limited)]).toEqual([{ countryCodes: ['AT', 'DE'] }, { countryCodes: [] }])
  })

  it('updates only what changed, and clears with null', () => {
    const saved = { ...form, usageLimit: '10' }
    expect(changesOf({ ...form, percent: '10.0', name: 'Spring' }, saved)).toEqual({ name: 'Spring', usageLimit: null })
  })

  it.each<[string, Partial<DiscountForm>]>([
    ['code', { code: ' ' }],
    ['code', { code: 'A'.repeat(65) }],
    ['percent', { percent: '0' }],
    ['percent', { percent: '100.001' }],
    ['amount', { kind: 'amount', amount: '1.5', currencyCode: 'JPY' }],
    ['selection', { scope: 'some' }],
    ['buyQuantity', { target: 'BUY_X_GET_Y', buyQuantity: '' }],
    ['minSubtotal', { minSubtotal: '-1' }],
    ['minQuantity', { minQuantity: '1.5' }],
    ['startsOn', { startsOn: '20270-01-01' }],
    ['endsOn', { startsOn: '2027-01-02', endsOn: '2027-01-01' }],
    ['usageLimit', { usageLimit: '2' }],
    ['priority', { priority: 'first' }],
  ])('refuses %s with %j after three uses', (name, changes) => {
    expect(problemsOf({ ...form, ...changes }, 3).map((problem) => problem.name)).toEqual([name])
  })
})
