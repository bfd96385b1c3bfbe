import { mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { ref } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import AccountButton from './AccountButton.vue'

vi.mock('@/account/useSession', () => ({ useSession: () => ({ user: ref(null) }) }))

const page = { render: () => null }

it.each([
  ['/', '/login'],
  ['/cart', '/login?next=/cart'],
  ['/login?next=/checkout', '/login?next=/checkout'],
  ['/register?next=/checkout', '/login?next=/checkout'],
  ['/orders/7/view#token=secret', '/login?next=/orders/7/view#token=secret'],
  ['/register', '/login'],
])('the login link on %s is %s', async (from, login) => {
  const routes = ['login', 'register'].map((name) => ({ path: `/${name}`, name, component: page }))
  const router = createRouter({ history: createMemoryHistory(), routes: [...routes, { path: '/:page*', component: page }] })
  await router.push(from)
  const button = mount(AccountButton, {
    global: { plugins: [router], mocks: { $t: (key: string) => key } },
  })
  expect(button.get('a').attributes('href')).toBe(login)
})
