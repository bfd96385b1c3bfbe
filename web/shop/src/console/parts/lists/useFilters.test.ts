import { expect, it } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { onTestPage } from '@/graphql/onTestPage'
import { useFilters } from './useFilters'

it('paging keeps the filters, and a changed filter returns to the first page', async () => {
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/', component: { render: () => null } }] })
  await router.push('/?q=tea')
  const { paging, change } = onTestPage(() => useFilters('q'), () => ({}), [router]).used
  expect(paging.after).toBeNull()

  await router.push(paging.pageAt('b'))
  expect(router.currentRoute.value.query).toEqual({ q: 'tea', after: 'b' })
  expect(paging.after).toBe('b')

  await change({ q: 'coffee' })
  expect(paging.after).toBeNull()
})
