import { describe, expect, it } from 'vitest'
import {
  changedFields,
  conflictOf,
  emptyForm,
  mergeOnto,
  problemsOf,
  statusOf,
  toCreateInput,
  toGroupInput,
  toUpdateInput,
  toVariantInput,
} from './productForm'
import type { ProductForm } from './productForm'
import { placeErrors } from './useProductRules'

const plain = (text: string) => ({ format: 'plain', text }) as const
const html = (text: string) => ({ format: 'html', text }) as const

const riesling: ProductForm = {
  ...emptyForm('EUR'),
  name: 'Riesling Kabinett',
  slug: 'riesling',
  sku: 'WIN 001/A',
  price: '12.50',
  description: plain('Slate and lime.'),
  categoryIds: ['wine'],
  images: ['/images/a.webp', '/images/b.webp'],
}
const update = (changes: Partial<ProductForm>, original = riesling) => toUpdateInput('p1', { ...original, ...changes }, original, 4)
const sent = { id: 'p1', expectedVersion: 4 }

describe('validation', () => {
  it('requires a title and a price, and a SKU only once the product has one', () => {
    expect(problemsOf(emptyForm('EUR')).map(({ name }) => name)).toEqual(['name', 'price'])
    expect(problemsOf({ ...riesling, sku: '' }, riesling)).toEqual([{ name: 'sku', problem: 'skuRequired' }])
    expect(problemsOf(riesling)).toEqual([])
    expect(problemsOf({ ...riesling, slug: '緑茶-grün-2' })).toEqual([])
  })

  it.each<[string, Partial<ProductForm>]>([
    ['price', { price: '12.505' }],
    ['price', { price: '-1' }],
    ['price', { price: 'cheap' }],
    ['compareAtPrice', { compareAtPrice: '12,5' }],
    ['cost', { cost: '-1' }],
    ['quantityRule', { quantityRule: { min: '4', max: '', step: '6' } }],
    ['quantityRule', { quantityRule: { min: '', max: 'two', step: '' } }],
    ['sku', { sku: 'A\tB' }],
    ['name', { name: 'x'.repeat(201) }],
    ['slug', { slug: 'Riesling Kabinett' }],
    ['slug', { slug: '' }],
    ['weightGrams', { weightGrams: '1.5' }],
    ['taxClass', { taxClass: 'x'.repeat(101) }],
    ['shippingClass', { shippingClass: 'x'.repeat(101) }],
    ['tariffCode', { tariffCode: '6109.1' }],
    ['netContent', { netContent: { amount: '0', unit: 'L' } }],
    ['options', { options: [{ name: 'Size', value: ' ' }] }],
    ['images', { images: Array.from({ length: 251 }, (_, index) => `/images/${index}`) }],
  ])('rejects an invalid %s (%#)', (name, changes) => {
    expect(problemsOf({ ...riesling, ...changes }, riesling).map((problem) => problem.name)).toEqual([name])
  })

  it.each([
    ['EUR', '100000000', '100000000.01', 100_000_000],
    ['JPY', '10000000000', '10000000001', 10_000_000_000],
    ['KWD', '10000000.000', '10000000.001', 10_000_000],
  ])('accepts a price in %s up to %s', (currencyCode, highest, higher, value) => {
    expect(problemsOf({ ...riesling, currencyCode, price: highest })).toEqual([])
    expect(problemsOf({ ...riesling, currencyCode, price: higher })).toEqual([{ name: 'price', problem: 'tooHigh', value }])
  })

  it('checks only the changed fields, and the compare-at price with the price', () => {
    const imported = { ...riesling, name: 'x'.repeat(255), compareAtPrice: '15' }
    expect(problemsOf({ ...imported, price: '14' }, imported)).toEqual([])
    expect(problemsOf({ ...imported, price: '15' }, imported)).toEqual([{ name: 'compareAtPrice', problem: 'notHigher' }])
  })

  it('shows a server error beside the button if the form lacks its field', () => {
    const errors = [['price', 'amount'], ['descriptionHtml']].map((field) => ({ code: 'VALIDATION_FAILED', field, message: '' }))
    expect(placeErrors(errors, 'group')).toMatchObject({ atFields: [{ field: ['description'] }], general: [{ field: null }] })
  })
})

describe('inputs', () => {
  it('creates with the first image as the main one', () => {
    expect(toCreateInput({ ...riesling, price: '12,5', netContent: { amount: '0,750', unit: 'L' } }, 3)).toMatchObject({
      imageUrl: '/images/a.webp',
      images: ['/images/b.webp'],
      stockQuantity: 3,
      price: { amount: '12.5', currencyCode: 'EUR' },
      netContent: { amount: '0.75', unit: 'L' },
    })
  })

  it('leaves the shared fields out of a new variant, so that it inherits them', () => {
    const input = toVariantInput('g1', { ...riesling, options: [{ name: 'Size', value: ' 1 l ' }] }, 0)
    expect(input).toMatchObject({ groupId: 'g1', name: 'Riesling Kabinett', options: [{ name: 'Size', value: '1 l' }] })
    for (const field of ['slug', 'description', 'imageUrl', 'images', 'categoryIds']) expect(input).not.toHaveProperty(field)
  })

  it('sends only the changed fields', () => {
    expect(update({ weightGrams: '0', status: 'draft', price: '012,5' })).toEqual({ ...sent, weightGrams: 0, draft: true })
    expect(changedFields({ ...riesling, price: '100' }, { ...riesling, price: '10' })).toEqual(['price'])
  })

  it('sends null for the standard tax class', () => {
    const book = { ...riesling, taxClass: 'reduced-rate' }
    expect(update({ taxClass: ' ', requiresShipping: false }, book)).toEqual({ ...sent, taxClass: null, requiresShipping: false })
  })

  it('sends both prices when the currency changes', () => {
    expect(update({ currencyCode: 'CHF' }, { ...riesling, compareAtPrice: '15.00' })).toEqual({
      ...sent,
      price: { amount: '12.5', currencyCode: 'CHF' },
      compareAtPrice: { amount: '15', currencyCode: 'CHF' },
      cost: null,
    })
  })

  it('removes formatting only on request', () => {
    const formatted = { ...riesling, description: html('\n<table></table> ') }
    expect(update({ name: 'Riesling' }, formatted)).toEqual({ ...sent, name: 'Riesling' })
    expect(update({ description: html('<p>Dry</p>') }, formatted)).toEqual({ ...sent, descriptionHtml: '<p>Dry</p>' })
    expect(update({ description: plain('Dry') }, formatted)).toEqual({ ...sent, description: 'Dry', descriptionHtml: null })
    expect(update({ description: html('') }, formatted)).toEqual({ ...sent, description: null, descriptionHtml: null })
  })

  it('sends the whole gallery of a group, and keeps the status of its variants', () => {
    const mixed = { ...riesling, status: statusOf({ draftCount: 1, variantCount: 2 }) }
    expect(toGroupInput('p1', { ...mixed, images: ['/b', '/a'] }, mixed, 4)).toEqual({ ...sent, images: ['/b', '/a'] })
  })
})

describe('a conflict', () => {
  const mine = { ...riesling, price: '13.00', name: 'Riesling' }
  const theirs = { ...riesling, price: '14.00', description: html('<p>Slate</p>') }

  it('names their changes, and those made on both sides', () => {
    expect(conflictOf(mine, riesling, theirs)).toEqual({ theirs: ['description', 'price'], both: ['price'] })
  })

  it('ignores a field that both set to the same value', () => {
    expect(conflictOf({ ...riesling, price: '14' }, riesling, theirs).both).toEqual([])
  })

  it('applies my changes to their version', () => {
    expect(mergeOnto(mine, riesling, theirs)).toEqual({ ...theirs, name: 'Riesling', price: '13.00' })
  })
})
