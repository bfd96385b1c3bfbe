import { expect, it } from 'vitest'
import { pathTo, treeRows } from './categoryTree'

const categories = [
  { id: 'bikes', parentId: null },
  { id: 'brakes', parentId: 'parts' },
  { id: 'pads', parentId: 'brakes' },
  { id: 'parts', parentId: null },
  { id: 'saddles', parentId: 'parts' },
]

it('finds the path from the top to a category', () => {
  expect(pathTo(categories, 'pads').map(({ id }) => id)).toEqual(['parts', 'brakes', 'pads'])
  expect(pathTo(categories, 'unknown')).toEqual([])
})

it('ends the path at a cycle', () => {
  expect(pathTo([{ id: 'a', parentId: 'b' }, { id: 'b', parentId: 'a' }], 'a')).toHaveLength(2)
})

it.each([
  ['', ['bikes', 'parts'], ['bikes', 'parts']],
  ['unknown', ['bikes', 'parts'], ['bikes', 'parts']],
  ['parts', ['bikes', 'parts', '-brakes', '-saddles'], ['brakes', 'saddles']],
  ['saddles', ['bikes', 'parts', '-brakes', '-saddles'], ['brakes', 'saddles']],
  ['pads', ['bikes', 'parts', '-brakes', '--pads', '-saddles'], ['pads']],
])('opens the tree at %j', (current, tree, onPhone) => {
  const rows = treeRows(categories, current)
  expect(rows.map(({ category, depth }) => '-'.repeat(depth) + category.id)).toEqual(tree)
  expect(rows.filter(({ isNear }) => isNear).map(({ category }) => category.id)).toEqual(onPhone)
})
