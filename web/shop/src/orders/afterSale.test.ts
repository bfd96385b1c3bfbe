import { expect, it } from 'vitest'
import { itemsAfterEdits, returnRequest, separateParcels, shownRefunds, unitCounts } from './afterSale'
import type { AfterSale } from './afterSale'

const item = (counts: object) =>
  ({ quantity: 3, shippedQuantity: 0, unshippedQuantity: 0, cancelledQuantity: 0, returnedQuantity: 0, ...counts }) as AfterSale['items'][number]

it('lists parcels unless one holds the whole order, and never a cancelled one', () => {
  const parcels = (shippedQuantity: number, ...cancelledAt: (string | null)[]) => {
    const fulfillments = cancelledAt.map((at, index) => ({ number: index + 1, cancelledAt: at })) as AfterSale['fulfillments']
    return separateParcels({ fulfillments, items: [item({ shippedQuantity })] }).map(({ number }) => number)
  }
  expect(parcels(3, null)).toEqual([])
  expect(parcels(3, '2026-03-01T09:30:00Z', null)).toEqual([])
  expect(parcels(2, '2026-03-01T09:30:00Z', null)).toEqual([2])
  expect(parcels(3, null, null)).toEqual([1, 2])
})

it('hides refunds of 0, and a failed refund once it has been made up for', () => {
  const shown = (refundFailedQuantity: number, ...entries: [string, string][]) => {
    const refunds = entries.map(([status, amount]) => ({ status, amount: { amount } })) as AfterSale['refunds']
    return shownRefunds({ refunds, items: [item({ refundFailedQuantity })] }).map(({ status }) => status)
  }
  expect(shown(0, ['SUCCEEDED', '0.00'], ['FAILED', '4.90'])).toEqual(['FAILED'])
  expect(shown(1, ['FAILED', '9.99'], ['SUCCEEDED', '4.90'])).toEqual(['FAILED', 'SUCCEEDED'])
  expect(shown(0, ['FAILED', '9.99'], ['PENDING', '9.99'])).toEqual(['PENDING'])
})

it('counts unshipped units only once a part of the order has left', () => {
  const line = item({ unshippedQuantity: 2, cancelledQuantity: 1 })
  expect(unitCounts(line, { fulfillmentStatus: 'PARTIALLY_FULFILLED' }).map(({ key }) => key)).toEqual(['unshipped', 'cancelled'])
  expect(unitCounts(line, { fulfillmentStatus: 'UNFULFILLED' })).toEqual([{ key: 'cancelled', count: 1 }])
})

it('requests the items with a quantity, and names those with an invalid one', () => {
  const items = ['a', 'b', 'c'].map((id) => ({ id, returnableQuantity: 2 }))
  expect(returnRequest(items, { a: ' 2 ', b: '0', c: '' })).toEqual({ items: [{ itemId: 'a', quantity: 2 }], invalid: [] })
  for (const typed of ['3', '-1', '1.5', 'one']) expect(returnRequest(items, { b: typed }).invalid).toEqual([items[1]])
})

it('leaves out the units that an edit removed, but not those that were only refunded', () => {
  const refund = (editId: string | null, itemId: string, quantity: number) => ({ editId, items: [{ itemId, quantity }] })
  const refunds = [refund('edit', 'small', 3), refund('edit', 'large', 1), refund(null, 'large', 1)] as AfterSale['refunds']
  expect(itemsAfterEdits({ items: [item({ id: 'small' }), item({ id: 'large' })], refunds })).toMatchObject([{ id: 'large', quantity: 2 }])
})
