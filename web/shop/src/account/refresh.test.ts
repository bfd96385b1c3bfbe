import { beforeEach, describe, expect, it, vi } from 'vitest'
import { useCartId } from '@/cart/useCartId'
import { refreshByCookie } from './refresh'

const user = { id: 'u', email: 'ada@prost.example', username: 'Ada', role: 'USER' as const, permissions: [], isGuest: false }

/** Mocks the gateway's next response, with optional errors, and records the mutation's variables. */
function respondWith(refreshSession: object | null, errors = refreshSession ? undefined : [{ message: 'down' }]) {
  const body = { data: refreshSession ? { refreshSession } : undefined, errors }
  const asked = vi.fn((_: string, init: RequestInit) => {
    asked.variables = JSON.parse(String(init.body)).variables
    return Promise.resolve(new Response(JSON.stringify(body), { status: refreshSession ? 200 : 503 }))
  }) as ReturnType<typeof vi.fn> & { variables?: unknown }
  vi.stubGlobal('fetch', asked)
  return asked
}

describe('session refresh', () => {
  beforeEach(() => void (useCartId().value = 'guest-cart'))

  it('restores the session and hands over the guest cart', async () => {
    const asked = respondWith({ user, token: 't', userErrors: [] })
    expect(await refreshByCookie()).toEqual({ user, token: 't' })
    expect(asked.variables).toEqual({ input: { cartId: 'guest-cart' } })
    expect(useCartId().value).toBeNull()
  })

  it('returns no session without a cookie, and keeps the guest cart', async () => {
    respondWith({ user: null, token: null, userErrors: [] })
    expect(await refreshByCookie()).toBeNull()
    expect(useCartId().value).toBe('guest-cart')
  })

  it('keeps the guest cart after a temporary failure, and forgets it after a permanent one', async () => {
    respondWith({ user, token: 't', userErrors: [] }, [{ message: 'the cart service is down' }])
    expect(await refreshByCookie()).toEqual({ user, token: 't' })
    expect(useCartId().value).toBe('guest-cart')
    respondWith({ user, token: 't', userErrors: [{ code: 'CART_NOT_FOUND', field: null, message: '' }] })
    await refreshByCookie()
    expect(useCartId().value).toBeNull()
  })

  it('does not treat an outage as a logout', async () => {
    respondWith(null)
    await expect(refreshByCookie()).rejects.toThrow()
  })
})
