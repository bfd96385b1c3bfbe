import { describe, expect, it } from 'vitest'
import { loweredPrice, warningsOf } from './lineWarnings'
import type { CartLine } from './useCart'

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })

type Product = NonNullable<CartLine['product']>
type Given = Partial<Pick<Product, 'draft' | 'inStock' | 'quantityRule' | 'stockPolicy'>> & { stockQuantity: number; price?: string }

function line(quantity: number, product: Given | null): CartLine {
  return {
    id: 'line',
    name: 'Assam',
    quantity,
    metadata: [],
    inputsValid: true,
    unitPrice: euros('12.00'),
    lineTotal: euros('12.00'),
    product: product && {
      id: 'assam',
      finalSale: false,
      components: [],
      imageUrl: null, compareAtPrice: null,
      giftCard: false,
      requiresShipping: true,
      quantityRule: product.quantityRule ?? null,
      download: false,
      draft: product.draft ?? false,
      stockPolicy: product.stockPolicy ?? 'TRACKED',
      stockQuantity: product.stockQuantity,
      inStock: product.inStock ?? true,
      availability: product.inStock === false ? 'SOLD_OUT' : 'IN_STOCK',
      price: euros(product.price ?? '12.00'),
    },
  }
}

describe('a cart line', () => {
  it('has no warning if nothing has changed', () => {
    expect(warningsOf(line(3, { stockQuantity: 3 }))).toEqual([])
  })

  it('warns of insufficient stock and of a sold-out product', () => {
    expect(warningsOf(line(3, { stockQuantity: 2 }))).toEqual([{ kind: 'short', available: 2 }])
    expect(warningsOf(line(1, { stockQuantity: 0, inStock: false }))).toEqual([{ kind: 'soldOut' }])
  })

  it('shares the stock with other lines of its variant', () => {
    const anna = line(1, { stockQuantity: 1 })
    const beside = (other: CartLine) => warningsOf(anna, { hasListPrices: false, items: [anna, other] })
    expect(beside({ ...anna, id: 'ben' })).toEqual([{ kind: 'shared', available: 1 }])
    expect(beside(line(1, null))).toEqual([])
  })

  it('has no limit if stock is untracked or can be backordered', () => {
    for (const stockPolicy of ['UNTRACKED', 'BACKORDER'] as const) expect(warningsOf(line(3, { stockQuantity: 0, stockPolicy }))).toEqual([])
  })

  it('does not take a surcharge for a changed price', () => {
    const metadata = [{ key: 'name', value: 'Ada', label: 'Engraving', text: 'Ada', surcharge: euros('2.20') }]
    const engraved = (price: string) => ({ ...line(1, { stockQuantity: 9, price }), metadata })
    expect([warningsOf(engraved('9.80')), loweredPrice(engraved('9.80'))]).toEqual([[], null])
    expect(warningsOf(engraved('10.10'))).toEqual([{ kind: 'price', now: euros('12.30') }])
  })

  it('treats a draft as gone', () => {
    expect(warningsOf(line(1, { stockQuantity: 9, draft: true }))).toEqual([{ kind: 'gone' }])
  })

  it('warns of a higher price, and only mentions a lower one', () => {
    const [higher, lower] = [line(1, { stockQuantity: 9, price: '12.01' }), line(1, { stockQuantity: 9, price: '9.99' })]
    expect([warningsOf(higher), loweredPrice(higher)]).toEqual([[{ kind: 'price', now: euros('12.01') }], null])
    expect([warningsOf(lower), loweredPrice(lower)]).toEqual([[], euros('9.99')])
  })

  it('combines stock and price warnings, but reports only the removal of a deleted product', () => {
    expect(warningsOf(line(2, { stockQuantity: 1, price: '13.00' })).map(({ kind }) => kind)).toEqual(['short', 'price'])
    expect(warningsOf(line(2, null))).toEqual([{ kind: 'gone' }])
  })
})

it('warns of a broken quantity rule, and offers only stock that meets it', () => {
  const rule = { min: 6, max: null, step: 6 }
  const warnings = (quantity: number, stockQuantity: number) => warningsOf(line(quantity, { stockQuantity, quantityRule: rule }))
  expect(warnings(7, 50)).toEqual([{ kind: 'quantity', rule }])
  expect(warnings(12, 8)).toEqual([{ kind: 'short', available: 6 }])
  expect(warningsOf(line(6, { stockQuantity: 5, quantityRule: rule, inStock: false }))).toEqual([{ kind: 'soldOut' }])
})
