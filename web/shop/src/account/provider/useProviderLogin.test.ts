import { flushPromises } from '@vue/test-utils'
import { beforeEach, expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { i18n } from '@/app/i18n'
import { onTestPage } from '@/graphql/onTestPage'
import type { MockRequest } from '@/graphql/onTestPage'
import type { Permission } from '@/graphql/session'
import { grant, onSession } from '@/graphql/testSession'
import { useWayOn } from '../useLogin'
import { useProviderLogin } from './useProviderLogin'

const add = vi.hoisted(() => vi.fn())
vi.mock('@nuxt/ui/composables/useToast', () => ({ useToast: () => ({ add }) }))
beforeEach(() => void add.mockClear())

/** Comes back from the provider as Ada, in a browser that restores Bob's session. */
async function comeBack(permissions: Permission[], hasPassword: boolean) {
  sessionStorage.setItem('prost.providerLogin', JSON.stringify({ attempt: 'a', prefix: '', next: '/orders', hash: '' }))
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/:page*', component: { render: () => null } }] })
  await router.push('/login?code=c&state=s')
  const { session, plugin } = onSession(() => Promise.resolve(grant('bob')))
  const { user, token } = grant('ada')
  const completeProviderLogin = { user: { ...user, permissions }, token, attempt: null, userErrors: [] }
  const respond = ({ operationName }: MockRequest) => (operationName === 'HasPassword' ? { hasPassword } : { completeProviderLogin })
  const { used } = onTestPage(() => useProviderLogin(useWayOn(() => true)), respond, [plugin, router, i18n])
  await flushPromises()
  expect([session.user.value?.id, router.currentRoute.value.path]).toEqual(['bob', '/login'])
  await used.resume()
  await flushPromises()
  return [session.user.value?.id, router.currentRoute.value.path]
}

it('exchanges the code before it leaves the page, although a session exists', async () => {
  expect(await comeBack([], false)).toEqual(['ada', '/orders'])
  expect(add).not.toHaveBeenCalled()
})

it('asks only staff without a password to set one', async () => {
  await comeBack(['ORDERS_READ'], true)
  await comeBack(['ORDERS_READ'], false)
  await vi.waitFor(() => expect(add).toHaveBeenCalledOnce())
  expect(add.mock.lastCall).toMatchObject([{ actions: [{ to: { name: 'account' } }] }])
})
