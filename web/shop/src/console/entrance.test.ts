import { flushPromises } from '@vue/test-utils'
import { beforeEach, expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import type { Router, RouterHistory } from 'vue-router'
import { addConsoleEntrance } from './entrance'

const component = { render: () => null }

vi.mock('./routes', () => ({
  consoleRoutes: [
    {
      path: '/console',
      component: { render: () => null },
      children: [
        { path: '', name: 'console', component: { render: () => null } },
        { path: 'orders/:id', name: 'console-order', component: { render: () => null } },
      ],
    },
  ],
}))

let history: RouterHistory
let router: Router
beforeEach(() => {
  history = createMemoryHistory()
  router = createRouter({ history, routes: [{ path: '/:page*', name: 'shop', component }] })
  addConsoleEntrance(router)
})

const place = () => [router.currentRoute.value.name, router.currentRoute.value.fullPath]

it('opens the console page that a link names', async () => {
  await router.push('/console/orders/7?tab=events#last')
  expect(place()).toEqual(['console-order', '/console/orders/7?tab=events#last'])
  expect(router.currentRoute.value.params).toEqual({ id: '7' })
})

it('resolves the route name before and after the console has loaded', async () => {
  await router.push('/')
  await router.push({ name: 'console' })
  expect(place()).toEqual(['console', '/console'])
  await router.push('/')
  await router.push({ name: 'console' })
  expect(place()).toEqual(['console', '/console'])
})

it('leaves unknown console paths to the storefront', async () => {
  await router.push('/console/nowhere')
  expect(place()).toEqual(['shop', '/console/nowhere'])
})

it('registers the routes once for two concurrent navigations', async () => {
  await Promise.all([router.push('/console'), router.push('/console')])
  expect(place()).toEqual(['console', '/console'])
  expect(router.currentRoute.value.matched).toHaveLength(2)
})

it('does not redirect a visitor who has navigated elsewhere meanwhile', async () => {
  await Promise.all([router.push('/console'), router.push('/cart')])
  await flushPromises()
  expect(place()).toEqual(['shop', '/cart'])
})

async function back() {
  history.go(-1)
  await vi.waitFor(() => expect(router.currentRoute.value.fullPath).toBe(history.location))
  await flushPromises()
  return place()
}

it('keeps the history entries before and after it', async () => {
  await router.push('/cart')
  await router.push('/console')
  expect(await back()).toEqual(['shop', '/cart'])
})

it('adds no history entry when Back returns to the console', async () => {
  // A reloaded tab on the storefront page that follows the console in the history.
  for (const path of ['/console', '/later']) history.push(path)
  await router.replace('/later')
  const push = vi.spyOn(history, 'push')
  expect(await back()).toEqual(['console', '/console'])
  expect(push).not.toHaveBeenCalled()
})
