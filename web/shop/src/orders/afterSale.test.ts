import { expect, it } from 'vitest'
import { separateParcels, shownRefunds } from './afterSale'
import type { AfterSale } from './afterSale'

const item = (counts: object) => counts as AfterSale['items'][number]

it('lists parcels unless one holds the whole order, and never a cancelled one', () => {
  const parcels = (shippedQuantity: number, ...cancelledAt: (string | null)[]) => {
    const fulfillments = cancelledAt.map((at, index) => ({ number: index + 1, cancelledAt: at })) as AfterSale['fulfillments']
    return separateParcels({ fulfillments, items: [item({ unshippedQuantity: 3 - shippedQuantity })] }).map(({ number }) => number)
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
