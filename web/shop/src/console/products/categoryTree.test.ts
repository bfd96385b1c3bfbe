import { expect, it } from 'vitest'
import { possibleParents, treeOf } from './categoryTree'

const category = (id: string, parentId: string | null = null) => ({ id, name: id, slug: id, description: null, parentId })
const ids = (nodes: { id: string }[]) => nodes.map(({ id }) => id)
const tree = treeOf([category('Bikes'), category('Parts'), category('Rims', 'Wheels'), category('Wheels', 'Parts')])

it('lists subcategories after their parent, with their path', () => {
  expect(tree.map(({ path }) => path)).toEqual(['Bikes', 'Parts', 'Parts › Wheels', 'Parts › Wheels › Rims'])
  expect(ids(tree.filter(({ hasChildren }) => hasChildren))).toEqual(['Parts', 'Wheels'])
})

it('shows a category whose parent is unknown at the top level', () => {
  expect(ids(treeOf([category('Rims', 'gone')]))).toEqual(['Rims'])
})

it('does not offer a category or its subcategories as its own parent', () => {
  expect(ids(possibleParents(tree, tree[2]))).toEqual(['Bikes', 'Parts'])
})

it('does not offer parents that would exceed ten levels', () => {
  const chain = Array.from({ length: 10 }, (_, index) => category(`${index + 1}`, index ? `${index}` : null))
  const deep = treeOf([category('Parts'), category('Wheels', 'Parts'), ...chain])
  expect(possibleParents(deep).at(-1)?.id).toBe('9')
  expect(possibleParents(deep, deep[0]).at(-1)?.id).toBe('8')
})
