import { expect, it } from 'vitest'
import { cellsOf, rebased, rowProblem, toSkuUpdate } from './grid'
import type { Row } from './grid'
import { variant } from './testVariant'

const onSale = { ...variant('A'), compareAtPrice: { amount: '12.00', currencyCode: 'EUR' } }
const typed = (cells: Partial<Row['cells']>) => ({ variant: onSale, cells: { ...cellsOf(onSale), ...cells } })

it('sends only changed cells, and new stock with the stock that was shown', () => {
  expect(toSkuUpdate(typed({ price: '10,0', stock: '0' }))).toEqual({ sku: 'A', expectedVersion: 1, onHand: 0, expectedOnHand: 5 })
  expect(toSkuUpdate(typed({ compareAtPrice: '' }))).toEqual({ sku: 'A', expectedVersion: 1, compareAtPrice: null })
})

it('does not restore sold stock when a refused price is saved again', () => {
  const row = rebased(typed({ price: '9', stock: '7' }), { ...onSale, version: 2, stock: { committed: 1, available: 3, levels: [{ locationId: 'main', onHand: 4 }] } })
  expect(toSkuUpdate(row)).toEqual({ sku: 'A', expectedVersion: 2, price: { amount: '9', currencyCode: 'EUR' } })
})

it.each([[[]], [[{ locationId: 'main', onHand: -1 }]]])('saves only the price of a bundle, or of a variant with negative stock: %j', (levels) => {
  const row = rebased(typed({ price: '9', ...(levels.length === 0 && { stock: '7' }) }), { ...onSale, stock: { committed: 0, available: 0, levels } })
  expect([rowProblem(row), toSkuUpdate(row)]).toEqual([false, { sku: 'A', expectedVersion: 1, price: { amount: '9', currencyCode: 'EUR' } }])
})

it.each([
  [{ price: '' }, 'price'],
  [{ price: '12' }, 'notHigher'],
  [{ stock: '' }, 'wholeNumber'],
  [{ stock: '-1' }, 'wholeNumber'],
  [{ stock: '9999999999' }, 'tooHigh'],
])('rejects %o', (cells, problem) => {
  expect(rowProblem(typed(cells))).toMatchObject({ problem })
})
