import { mount } from '@vue/test-utils'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter, RouterView } from 'vue-router'
import SearchBox from './SearchBox.vue'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
afterEach(() => void vi.useRealTimers())

/** A searchable list, and another page that never finishes loading. */
async function list() {
  const onSearch = vi.fn()
  const router = createRouter({
    history: createMemoryHistory(),
    routes: [
      { path: '/', component: SearchBox, props: { modelValue: '', label: 'Find', 'onUpdate:modelValue': onSearch } },
      { path: '/row', component: () => new Promise<never>(() => {}) },
    ],
  })
  await router.push('/')
  const page = mount(RouterView, { global: { plugins: [router] } })
  return { router, onSearch, type: (text: string) => page.find('input').setValue(text) }
}

it('searches after typing pauses', async () => {
  const { onSearch, type } = await list()
  await type('a')
  await vi.advanceTimersByTimeAsync(200)
  await type('ad')
  await vi.advanceTimersByTimeAsync(200)
  expect(onSearch).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(100)
  expect(onSearch.mock.calls).toEqual([['ad']])
})

it('does not search while a navigation is pending', async () => {
  const { router, onSearch, type } = await list()
  await type('ad')
  void router.push('/row')
  await vi.advanceTimersByTimeAsync(1000)
  expect(onSearch).not.toHaveBeenCalled()
})
