import { flushPromises } from '@vue/test-utils'
import { beforeEach, describe, expect, it } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { useCartId } from '@/cart/useCartId'
import { ErrorResponse, onTestPage } from '@/graphql/onTestPage'
import type { MockRequest } from '@/graphql/onTestPage'
import { grant, onSession } from '@/graphql/testSession'
import { useLogin, useWayOn } from './useLogin'

const ADA = { email: 'ada@prost.example', username: 'Ada', password: 'correct-horse', language: 'en' }
const isTaken = { code: 'EMAIL_ALREADY_EXISTS', field: ['email'], message: 'there is one already' }
const isGone = { code: 'CART_NOT_FOUND', field: ['cart_id'], message: 'there is no such cart' }
const refused = { user: null, token: null, userErrors: [isTaken] }

/** A guest with a cart, and a mock gateway that returns this response to every login or registration. */
function guest(result: unknown) {
  const { session, plugin } = onSession(() => Promise.resolve(null))
  const { used } = onTestPage(useLogin, () => result, [plugin])
  return { ...used, user: session.user }
}

beforeEach(() => void (useCartId().value = 'guest-cart'))

describe('registration', () => {
  it('shows a rejection at its field', async () => {
    const { register, errors, user } = guest({ registerUser: refused })
    expect(await register(ADA)).toBe(false)
    expect(errors.value).toEqual([isTaken])
    expect([user.value, useCartId().value]).toEqual([null, 'guest-cart'])
  })

  it('logs in even if the guest cart no longer exists', async () => {
    const { register, errors, user } = guest({ registerUser: { ...grant('ada'), userErrors: [isGone] } })
    expect(await register(ADA)).toBe(true)
    expect([user.value?.id, errors.value, useCartId().value]).toEqual(['ada', [], null])
  })
})

describe('a guest who has ordered and filled another cart', () => {
  const isFull = { code: 'CART_FULL', field: null, message: 'too many lines' }

  it.each([
    ['hands it over', [], null],
    ['keeps its id if it does not fit', [isFull], 'next-cart'],
  ])('%s', async (_, userErrors, kept) => {
    useCartId().value = null
    const { user, token } = grant('guest')
    const { session, plugin } = onSession(() => Promise.resolve({ user: { ...user, isGuest: true }, token }))
    const offered: unknown[] = []
    function respond({ operationName, variables }: MockRequest) {
      if (operationName === 'CurrentCart') return { me: { id: 'guest', cart: { id: 'next-cart', status: 'ACTIVE' } } }
      offered.push(variables.input.cartId)
      return { loginUser: { ...grant('ada'), userErrors } }
    }
    const { used } = onTestPage(useLogin, respond, [plugin])
    await session.restored
    expect(await used.logIn(ADA.email, ADA.password)).toBe(true)
    expect([offered, useCartId().value]).toEqual([['next-cart'], kept])
  })
})

describe('the redirect after login', () => {
  /** Navigates from the cart towards the checkout, and logs in. */
  async function comeIn(next: string) {
    const routes = [{ path: '/:page*', component: { render: () => null } }]
    const router = createRouter({ history: createMemoryHistory(), routes })
    await router.push('/')
    await router.push('/cart')
    // Unlike a browser's history, the memory history does not record the previous page.
    await router.push({ path: '/login', query: { next }, state: { back: '/cart' } })
    const { session, plugin } = onSession(() => Promise.resolve(null))
    const use = () => {
      useWayOn()
      return {}
    }
    onTestPage(use, () => null, [plugin, router])
    await session.restored
    session.adopt(grant('ada'))
    await flushPromises()
    return router
  }

  it('opens the requested page, and Back skips the login', async () => {
    const router = await comeIn('/checkout')
    expect(router.currentRoute.value.path).toBe('/checkout')
    router.back()
    await flushPromises()
    expect(router.currentRoute.value.path).toBe('/cart')
  })

  it('returns to the previous page without a duplicate history entry', async () => {
    const router = await comeIn('/cart')
    expect(router.currentRoute.value.path).toBe('/cart')
    router.back()
    await flushPromises()
    expect(router.currentRoute.value.path).toBe('/')
  })

  it('never leads to another site', async () => {
    for (const next of ['//evil.example', '/\\evil.example', 'https://evil.example']) {
      expect((await comeIn(next)).currentRoute.value.fullPath).toBe('/')
    }
  })
})

describe('a login while the cart service is down', () => {
  const entry = { ...grant('ada'), userErrors: [] }

  it.each([
    ['a login', { loginUser: entry }, ({ logIn }: ReturnType<typeof useLogin>) => logIn(ADA.email, ADA.password)],
    ['a new account', { registerUser: entry }, ({ register }: ReturnType<typeof useLogin>) => register(ADA)],
  ])('keeps the cart for the next refresh to hand over: %s', async (_, data, comeIn) => {
    const page = guest(new ErrorResponse(data))
    expect(await comeIn(page)).toBe(true)
    expect([page.user.value?.id, page.fault.value, useCartId().value]).toEqual(['ada', undefined, 'guest-cart'])
  })
})
