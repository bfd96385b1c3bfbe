import { expect, it } from 'vitest'
import { pathTo } from './categoryTree'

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
