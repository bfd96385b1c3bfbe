import { flushPromises, mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import PageHead from './PageHead.vue'

it.each([
  ['the list as it was', '/orders?status=SHIPPED&after=25', '/orders?status=SHIPPED&after=25'],
  ['the unfiltered list after arriving from another page', '/find?q=ada', '/orders'],
])('the parent link leads to %s', async (_, before, above) => {
  const routes = [{ path: '/:page*', component: { render: () => null } }]
  const router = createRouter({ history: createMemoryHistory(), routes })
  await router.push(before)
  // Unlike a browser's history, the memory history does not record the previous page.
  await router.push({ path: '/orders/1', state: { back: before } })
  const head = mount(PageHead, {
    props: { title: 'Order 1', up: { to: '/orders', text: 'Orders' } },
    global: { plugins: [router], stubs: { Icon: true } },
  })
  await head.get('a').trigger('click')
  await flushPromises()
  expect(router.currentRoute.value.fullPath).toBe(above)
})
