import { expect, it } from 'vitest'
import { shallowRef } from 'vue'
import { usePagedList } from './usePagedList'
import type { Connection } from './usePagedList'

it('follows the page, and has a next cursor only before the last one', () => {
  const page = shallowRef<Connection<string>>()
  const { nodes, next } = usePagedList(() => page.value)
  expect([nodes.value, next.value]).toEqual([[], null])

  page.value = { edges: [{ node: 'A' }, { node: 'B' }], pageInfo: { hasNextPage: true, endCursor: 'b' } }
  expect([nodes.value, next.value]).toEqual([['A', 'B'], 'b'])

  page.value = { edges: [{ node: 'C' }], pageInfo: { hasNextPage: false, endCursor: 'c' } }
  expect([nodes.value, next.value]).toEqual([['C'], null])
})
