import { expect, it } from 'vitest'
import { labelRow, pickLines, whyNoLabel, whyNotShipped } from './packing'
import type { OrderToShip } from './packing'

const mug = { name: 'Mug', sku: 'MUG', unshippedQuantity: 2, requiresShipping: true, product: { id: 'mug', sku: 'MUG', weightGrams: 625 } }
const custom = { ...mug, name: 'Gift box', sku: null, product: null }
const download = { ...custom, requiresShipping: false }
const order = (changes: object) =>
  ({ status: 'CONFIRMED', fulfillmentStatus: 'UNFULFILLED', balanceDue: { amount: '0.00' }, shippingAddress: {}, items: [mug], ...changes }) as unknown as OrderToShip

it('a label has the weight of the unshipped units, or none if one is unknown', () => {
  expect(labelRow(order({ items: [mug, download, { ...custom, unshippedQuantity: 0 }] }), 'de-DE').slice(-3, -1)).toEqual(['1,250', '1250'])
  expect(labelRow(order({ items: [mug, custom] }), 'en-GB').slice(-3, -1)).toEqual(['', ''])
})

it('a label has the balance only for cash on delivery', () => {
  const orders = ['cash_on_delivery', 'hosted'].map((paymentMethod) => order({ paymentMethod, balanceDue: { amount: '12.50' } }))
  expect(orders.map((it) => labelRow(it, 'de-DE').at(-1))).toEqual(['12,50', ''])
})

it('unpaid orders, pickups and downloads get no label', () => {
  const orders = [{}, { status: 'INVENTORY_RESERVED' }, { shippingMethod: { pickup: true } }, { items: [download] }].map(order)
  expect(orders.map(whyNoLabel)).toEqual([null, 'NOT_SHIPPABLE', 'PICKUP', 'NOTHING_TO_SHIP'])
})

it('disputed orders, and test orders of a live shop, are not shipped in bulk', () => {
  const orders = [{}, { test: true }, { payments: [{ flags: ['DISPUTED'] }] }].map(order)
  expect(orders.map((it) => whyNotShipped(it, { live: true }))).toEqual([null, 'NEEDS_REVIEW', 'NEEDS_REVIEW'])
})

it('a pick list sums units by SKU, and keeps different products and custom lines apart', () => {
  const lines = pickLines([
    { number: 'P-1', items: [mug, custom, download] },
    { number: 'P-2', items: [{ ...mug, name: 'Renamed' }, { ...custom, name: 'Card' }] },
    { number: 'P-3', items: [{ ...mug, name: 'Cup', product: { id: 'cup', sku: 'MUG' } }] },
  ])
  expect(lines.map(({ name, quantity }) => `${quantity} ${name}`)).toEqual(['2 Gift box', '2 Card', '4 Mug', '2 Cup'])
})
