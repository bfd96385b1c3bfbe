import { expect, it } from 'vitest'
import { formOf, isShort, lineTotal, problemsOf, termsOf, withLine } from './draftForm'
import type { Draft, DraftProduct } from './draftForm'

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })
const tea: DraftProduct = { id: 'tea', name: 'Tea', sku: 'T', imageUrl: null, stockQuantity: 1, giftCard: false, stockPolicy: 'TRACKED', price: euros('1.10') }

it('adds a listed product to its line, which is short only if stock is tracked', () => {
  const lines = withLine(withLine([], tea), tea)
  expect(lines.map((line) => [lineTotal(line, 'EUR'), isShort(line)])).toEqual([[euros('2.20'), true]])
  expect(isShort({ product: { ...tea, stockPolicy: 'BACKORDER' }, quantity: 2 })).toBe(false)
})

it('names each invalid field', () => {
  const lines = withLine(withLine([], tea), null).map((line) => ({ ...line, quantity: line.product ? '1.5' : '1' }))
  const problems = problemsOf({ ...formOf(null, 'en'), lines, discount: '101', shippingPrice: '-1' }, 'EUR')
  expect(problems.map(({ name }) => name)).toEqual(['quantity-0', 'name-1', 'price-1', 'discount', 'shippingPrice'])
})

it('sends a saved draft back with only the prices that staff set', () => {
  const custom = { name: 'Engraving', quantity: 1, unitPrice: euros('0.00'), taxClass: 'reduced', requiresShipping: false }
  const discount = { name: 'Regular', amount: euros('0.50') }
  const items = [{ productId: 'tea', name: 'Tea', quantity: 2, unitPrice: tea.price }, { ...custom, manualPrice: true }]
  const draft = { items, prices: { discounts: [discount] }, shippingPrice: euros('0.00') } as Draft
  expect(termsOf(formOf(draft, 'de'), 'EUR')).toEqual({
    items: [{ productId: 'tea', quantity: 2, unitPrice: null }, custom],
    discount,
    shippingMethodId: null,
    shippingPrice: euros('0.00'),
  })
})
