import { expect, it } from 'vitest'
import { pickLines } from './packing'
import { papersOf, parcelPapersOf, pickedOrder } from './papers'
import type { OrderToPrint } from './papers'

const mug = { id: 'line', name: 'Mug', sku: 'MUG', metadata: [], components: [], unshippedQuantity: 0, requiresShipping: true, product: { id: 'mug' } }
const parcel = (id: string, quantity: number, changes = {}) => ({ id, items: [{ itemId: 'line', quantity }], ...changes })
const label = (fulfillmentId: string) => ({ id: `label of ${fulfillmentId}`, status: 'BOUGHT', printable: true, fulfillmentId })
const order = (changes: object) =>
  ({ number: 'P-1', status: 'SHIPPED', items: [mug], fulfillments: [parcel('first', 5), parcel('last', 3)], labels: [label('first'), label('last')], ...changes }) as unknown as OrderToPrint

it('prints what is left to pack, or else the newest parcel with its label', () => {
  const partly = { status: 'CONFIRMED', items: [{ ...mug, unshippedQuantity: 1 }] }
  const cases = [{}, partly, { ...partly, stockShortages: [{}] }, { ...partly, stockShortages: [{}], fulfillments: [] }, { fulfillments: [parcel('last', 3, { cancelledAt: 'today' })] }]
  expect(cases.map((it) => papersOf(order(it))).map((it) => [it.label?.id, it.obstacle])).toEqual([
    ['label of last', null],
    [undefined, null],
    ['label of last', null],
    [undefined, 'SHORT_OF_STOCK'],
    [undefined, 'NO_PAPERS'],
  ])
  expect(parcelPapersOf(order(partly)).label?.id).toBe('label of last')
  expect(parcelPapersOf(order({ ...partly, fulfillments: [] })).obstacle).toBe('NOT_SHIPPED')
})

it('picks a shipped parcel where its units were taken from', () => {
  const picked = (changes: object) => pickLines([pickedOrder(papersOf(order(changes)), undefined, 'main')]).map((it) => `${it.quantity} ${it.locationId}`)
  const shippedStock = [{ productId: 'mug', locationId: 'shop', quantity: 2 }, { productId: 'mug', locationId: 'main', quantity: 6 }]
  expect(picked({ shippedStock })).toEqual(['2 shop', '1 main'])
  expect(picked({ shippedStock, fulfillments: [parcel('last', 3, { locationId: 'van' })] })).toEqual(['3 van'])
  expect(picked({ shippedStock: null })).toEqual(['3 '])
})
