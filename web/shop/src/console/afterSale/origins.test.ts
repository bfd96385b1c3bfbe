import { expect, it } from 'vitest'
import { goodsOf, lackingAt, lastOrigin, proposedOrigin, takenElsewhere } from './origins'
import type { StockedItem } from './origins'

const locations = [{ id: 'main', sellsOnline: true }, { id: 'van', sellsOnline: false }, { id: 'shop', sellsOnline: true }]
const tea = (...onHand: number[]) =>
  ({ id: 'tea', name: 'Tea', stockPolicy: 'TRACKED', stock: { levels: locations.map(({ id }, index) => ({ locationId: id, onHand: onHand[index] ?? 0 })) } }) as const

/** One loose unit, and two boxes of three. */
const items = (product: StockedItem['product']): StockedItem[] => [
  { id: 'loose', unshippedQuantity: 1, product, components: [] },
  { id: 'box', unshippedQuantity: 2, product: null, components: [{ quantity: 3, product }] },
]

it('adds a bundle’s components to the loose units of the parcel', () => {
  expect(lackingAt(goodsOf(items(tea(2))), 'main')).toEqual([{ name: 'Tea', quantity: 5 }])
  expect(lackingAt(goodsOf(items(tea(-4)), [{ itemId: 'box', quantity: 1 }]), 'main')).toEqual([{ name: 'Tea', quantity: 3 }])
  expect(goodsOf(items({ ...tea(), stockPolicy: 'UNTRACKED' }))).toEqual([])
})

it.each([
  [[7, 7, 7], null, 'main'],
  [[6, 7, 7], null, 'shop'],
  [[6, 7, 6], null, 'van'],
  [[7, 7, 7], 'van', 'van'],
  [[7, 0, 0], 'shop', 'main'],
  [[4, 0, 3], null, ''],
  [[4, 0, 3], 'shop', 'shop'],
  [[4, 0, 3], 'deleted', ''],
])('for 7 units of %j and a pickup at %s, proposes "%s"', (onHand, pickupId, proposed) => {
  expect(proposedOrigin(goodsOf(items(tea(...onHand))), locations, pickupId)).toBe(proposed)
})

it('proposes only the pickup’s location to staff who cannot read the stock', () => {
  const goods = goodsOf(items({ ...tea(), stock: null }))
  expect([proposedOrigin(goods, locations, 'shop'), proposedOrigin(goods, locations)]).toEqual(['shop', ''])
})

it('takes what the first location lacks from others that sell online, for the later parcels', () => {
  const goods = goodsOf(items(tea(9, 50, 8)))
  expect(takenElsewhere([goods, goods, goods], locations).map((taken) => taken.map((it) => `${it.quantity} ${it.locationId}`))).toEqual([[], ['5 shop'], ['3 shop']])
})

it('restocks at the location of the last parcel that left', () => {
  expect(lastOrigin([{ cancelledAt: null, locationId: 'shop' }, { cancelledAt: '2031-06-15T12:00:00Z', locationId: 'van' }])).toBe('shop')
})
