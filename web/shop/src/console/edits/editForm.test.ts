import { expect, it } from 'vitest'
import type { DraftProduct } from '../drafts/draftForm'
import type { ConsoleItem } from '../orders/useOrders'
import { changesOf, rowsOf, withUnits } from './editForm'

const mug = { id: 'mug', name: 'Mug' } as DraftProduct
const items = [
  { id: 'first', name: 'Mug', product: mug, unshippedQuantity: 2 },
  { id: 'second', name: 'Mug', product: mug, unshippedQuantity: 1, editId: 'an-edit' },
  { id: 'custom', name: 'Engraving', product: null, unshippedQuantity: 1 },
  { id: 'shipped', name: 'Tea', product: { id: 'tea' }, unshippedQuantity: 0 },
] as unknown as ConsoleItem[]
const typed = (quantities: Record<string, string>) => rowsOf(items).map((row) => ({ ...row, typed: quantities[row.key] ?? row.typed }))

it('lists unshipped lines, and numbers a product’s second line', () => {
  expect(rowsOf(items).map(({ name }) => name)).toEqual(['Mug', 'Mug (2)', 'Engraving'])
})

it('removes units by line and adds them by product', () => {
  expect(changesOf(withUnits(typed({ first: '3', second: '3', custom: '0' }), { ...mug, id: 'tea' }, 1))).toEqual({
    add: [{ productId: 'mug', quantity: 3 }, { productId: 'tea', quantity: 1 }],
    remove: [{ itemId: 'custom', quantity: 1 }],
  })
})

it('changes nothing when a removed unit is added again', () => {
  expect(changesOf(withUnits(typed({ second: '0' }), mug, 1))).toBeNull()
})

it.each(['', '-1', '0.5', '2'])('sends nothing while a custom line of one unit has the quantity "%s"', (custom) => {
  expect(changesOf(typed({ first: '1', custom }))).toBeNull()
})
