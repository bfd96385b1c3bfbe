import { mount } from '@vue/test-utils'
import { defineComponent, nextTick, ref } from 'vue'
import { expect, it } from 'vitest'
import { setShop } from '@/shop/useShop'
import { showTitles, usePageTitle } from './usePageTitle'

setShop({ name: 'Acme' })

it('uses the page’s own title, or else the route’s', async () => {
  const route = ref('Products')
  const name = ref<string>()
  showTitles(() => route.value)
  expect(document.title).toBe('Products · Acme')

  const page = mount(defineComponent(() => (usePageTitle(() => name.value), () => null)))
  name.value = 'Riesling'
  await nextTick()
  expect(document.title).toBe('Riesling · Acme')

  // Like paging through a list or switching the language.
  route.value = 'Produkte'
  await nextTick()
  expect(document.title).toBe('Riesling · Acme')

  name.value = undefined
  await nextTick()
  expect(document.title).toBe('Produkte · Acme')

  name.value = 'Kabinett'
  page.unmount()
  await nextTick()
  expect(document.title).toBe('Produkte · Acme')
})

it('unmounting a page keeps the next page’s title', async () => {
  showTitles(() => 'Home')
  const gone = mount(defineComponent(() => (usePageTitle(() => 'Riesling'), () => null)))
  mount(defineComponent(() => (usePageTitle(() => 'Cart'), () => null)))
  gone.unmount()
  await nextTick()
  expect(document.title).toBe('Cart · Acme')
})
