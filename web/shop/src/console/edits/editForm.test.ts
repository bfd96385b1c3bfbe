import { expect, it } from 'vitest'
import type { DraftProduct } from '../drafts/draftForm'
import type { ConsoleItem } from '../orders/useOrders'
import { changesOf, newRow, removedUnits, rowsOf, withUnit } from './editForm'

const mug = { id: 'mug', name: 'Mug' } as DraftProduct
const items = [
  { id: 'first', name: 'Mug', product: mug, unshippedQuantity: 2 },
  { id: 'second', name: 'Mug', product: mug, unshippedQuantity: 1, editId: 'an-edit' },
  { id: 'custom', name: 'Engraving', product: null, unshippedQuantity: 1 },
  { id: 'shipped', name: 'Tea', product: { id: 'tea' }, unshippedQuantity: 0 },
].map((item) => ({ ...item, metadata: [] })) as unknown as ConsoleItem[]
const typed = (quantities: Record<string, string>) =>
  rowsOf(items).map((row) => ({ ...row, typed: quantities[row.key] ?? row.typed }))

it('lists unshipped lines, and numbers a product’s second line', () => {
  expect(rowsOf(items).map(({ name }) => name)).toEqual(['Mug', 'Mug (2)', 'Engraving'])
})

it('removes units by line and adds them by product', () => {
  expect(changesOf(withUnit(typed({ first: '5', custom: '0' }), { ...mug, id: 'tea' }), 'EUR')).toEqual({
    add: [
      { productId: 'mug', quantity: 3 },
      { productId: 'tea', quantity: 1 },
    ],
    remove: [{ itemId: 'custom', quantity: 1 }],
  })
})

it('counts the removed units of a variant over its lines', () => {
  expect(removedUnits(typed({ first: '1', second: '0', custom: '0' }), 'mug')).toBe(2)
  expect(removedUnits(typed({ first: '5', second: '' }), 'mug')).toBe(0)
})

it('changes nothing when a removed unit is added again', () => {
  expect(changesOf(withUnit(typed({ second: '0' }), mug), 'EUR')).toBeNull()
})

it.each(['', '-1', '0.5', '2'])('sends nothing while a custom line of one unit has the quantity "%s"', (custom) => {
  expect(changesOf(typed({ first: '1', custom }), 'EUR')).toBeNull()
})

it('swaps an engraved line for one with its metadata, until the old line is put back', () => {
  const metadata = [{ key: 'Engraving', value: 'Anna' }]
  const rows = rowsOf(
    items
      .slice(0, 1)
      .map((item) => ({
        ...item,
        metadata: metadata.map((entry) => ({ ...entry, label: entry.key, text: entry.value })),
      })),
  )
  const blue = newRow({ ...mug, id: 'blue' }, 2, rows[0])
  const added = { productId: 'blue', quantity: 2, metadata }
  expect(changesOf([...rows.map((row) => ({ ...row, typed: '0' })), blue], 'EUR')?.add).toEqual([
    { ...added, replacesItemId: 'first' },
  ])
  expect(changesOf([...rows, blue], 'EUR')?.add).toEqual([added])
})

it('reads a price in the order’s currency, and keeps further units apart from it', () => {
  const rows = withUnit([{ ...newRow(mug, 1), price: '7,5' }], mug)
  expect(changesOf(rows, 'EUR')?.add.map(({ unitPrice }) => unitPrice?.amount)).toEqual(['7.50', undefined])
  expect(changesOf(rows, 'JPY')).toBeNull()
})

it('reads a signed change in shipping, which can be the whole edit', () => {
  const change = (typed: string) => changesOf([newRow(mug, 1)], 'EUR', typed)?.shippingChange?.amount
  expect(['', '0', '-0', '+4,5', '-30', '−30'].map(change)).toEqual([undefined, '0.00', '0.00', '4.50', '-30.00', '-30.00'])
  expect([changesOf([newRow(mug, 1)], 'EUR', '--3'), changesOf([], 'EUR', '0')]).toEqual([null, null])
  expect(changesOf([], 'EUR', '3')).toMatchObject({ add: [], remove: [] })
})
