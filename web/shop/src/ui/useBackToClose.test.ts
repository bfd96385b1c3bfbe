import { flushPromises, mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { defineComponent, ref } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import { useBackToClose } from './useBackToClose'

const page = { render: () => null }

/** A product page, reached from a list, with an overlay open. */
async function visit() {
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/:page*', component: page }] })
  let isListClosed = false
  router.beforeEach((to) => (isListClosed && to.path === '/list' ? '/login' : true))
  await router.push('/list')
  await router.push('/product')
  const isOpen = ref(true)
  const Drawer = defineComponent(() => {
    useBackToClose(isOpen)
    return page.render
  })
  mount(Drawer, { global: { plugins: [router] } })

  async function goBack() {
    router.back()
    await flushPromises()
    return [isOpen.value, router.currentRoute.value.path]
  }
  return { router, isOpen, goBack, closeList: () => (isListClosed = true) }
}

it('Back closes the overlay before it leaves the page, but a link leaves at once', async () => {
  const { router, isOpen, goBack } = await visit()
  expect(await goBack()).toEqual([false, '/product'])
  expect(await goBack()).toEqual([false, '/list'])

  isOpen.value = true
  await router.push('/cart')
  expect(router.currentRoute.value.path).toBe('/cart')
})

it('Back to a page that redirects follows the redirect', async () => {
  const { router, goBack, closeList } = await visit()
  closeList()
  expect(await goBack()).toEqual([false, '/login'])
  expect(router.options.history.location).toBe('/login')
})
