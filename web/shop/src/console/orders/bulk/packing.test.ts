import { expect, it } from 'vitest'
import { labelRow, parcelLabelRow, pickLines, unitsToPack, whyNoLabel, whyNotDelivered, whyNotShipped } from './packing'
import type { OrderToShip } from './packing'

const mug = { id: 'line', name: 'Mug', sku: 'MUG', metadata: [], components: [], unshippedQuantity: 2, requiresShipping: true, product: { id: 'mug', sku: 'MUG', shippingWeightGrams: 625 } }
const custom = { ...mug, name: 'Gift box', sku: null, product: null }
const download = { ...custom, requiresShipping: false }
const order = (changes: object) =>
  ({ status: 'CONFIRMED', fulfillmentStatus: 'UNFULFILLED', balanceDue: { amount: '0.00' }, current: {}, shippingAddress: {}, items: [mug], ...changes }) as unknown as OrderToShip

it('a label has the weight of the unshipped units, or none if one is unknown', () => {
  expect(labelRow(order({ items: [mug, download, { ...custom, unshippedQuantity: 0 }] }), 'de-DE').slice(-3, -1)).toEqual(['1,250', '1250'])
  expect(labelRow(order({ items: [mug, custom] }), 'en-GB').slice(-3, -1)).toEqual(['', ''])
})

it('each parcel’s label has its own weight and amount to collect', () => {
  const halfShipped = order({ balanceDue: { amount: '125.00' }, current: { amountToCollect: { amount: '80.00' } } })
  const first = { items: [{ itemId: 'line', name: 'Mug', quantity: 1 }], amountToCollect: { amount: '45.00', currencyCode: 'EUR' } }
  expect(parcelLabelRow(halfShipped, first, 'de-DE').slice(-2)).toEqual(['625', '45,00'])
  expect(labelRow(halfShipped, 'de-DE').slice(-2)).toEqual(['1250', '80,00'])
  expect(labelRow(order({ balanceDue: { amount: '12.50' } }), 'de-DE').at(-1)).toBe('')
})

it('unpaid orders, pickups and downloads get no label', () => {
  const orders = [{}, { status: 'INVENTORY_RESERVED' }, { shippingMethod: { pickup: true } }, { items: [download] }].map(order)
  expect(orders.map(whyNoLabel)).toEqual([null, 'NOT_SHIPPABLE', 'PICKUP', 'NOTHING_TO_SHIP'])
})

it('disputed orders, and test orders of a live shop, are not shipped in bulk', () => {
  const orders = [{}, { test: true }, { payments: [{ flags: [], notices: ['ADDRESS_CHANGED'] }] }].map(order)
  expect(orders.map((it) => whyNotShipped(it, { live: true }))).toEqual([null, 'NEEDS_REVIEW', 'NEEDS_REVIEW'])
})

it('only shipped orders are delivered in bulk, and no flagged pickup', () => {
  const flagged = { status: 'SHIPPED', payments: [{ flags: ['DISPUTED'] }] }
  const orders = [{}, { status: 'DELIVERED' }, flagged, { ...flagged, shippingMethod: { pickup: true } }].map(order)
  expect(orders.map(whyNotDelivered)).toEqual(['NOT_DELIVERABLE', 'ALREADY_DELIVERED', null, 'NEEDS_REVIEW'])
})

it('downloads do not count as items to pack', () => {
  expect(unitsToPack([mug, download, { ...custom, unshippedQuantity: 1 }])).toBe(3)
})

it('a pick list adds a bundle’s components to the loose units', () => {
  const components = [{ productId: 'mug', name: 'Mug', sku: 'MUG', quantity: 3 }, { productId: 'tea', name: 'Tea', sku: 'TEA', quantity: 1 }]
  const box = { ...mug, name: 'Box', sku: 'BOX', metadata: [{ key: 'Card', value: 'For Anna' }], components }
  const lines = pickLines([{ number: 'P-1', items: [mug] }, { number: 'P-2', items: [box] }])
  expect(lines.map(({ name, quantity, orders }) => `${quantity} ${name} ${[...orders]}`)).toEqual(['8 Mug P-1,P-2', '2 Tea P-2'])
})

it('a pick list sums units by SKU, and keeps different products, metadata and custom lines apart', () => {
  const lines = pickLines([
    { number: 'P-1', items: [mug, custom, download] },
    { number: 'P-2', items: [{ ...mug, name: 'Renamed' }, { ...custom, name: 'Card' }] },
    { number: 'P-3', items: [{ ...mug, name: 'Cup', product: { id: 'cup', sku: 'MUG' } }] },
    { number: 'P-4', items: [{ ...mug, metadata: [{ key: 'Engraving', value: 'Anna' }] }] },
  ])
  expect(lines.map(({ name, quantity }) => `${quantity} ${name}`)).toEqual(['2 Gift box', '2 Card', '4 Mug', '2 Cup', '2 Mug'])
})
