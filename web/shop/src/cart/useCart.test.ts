import { flushPromises } from '@vue/test-utils'
import { beforeEach, describe, expect, it } from 'vitest'
import { ErrorResponse, onTestPage } from '@/graphql/onTestPage'
import type { Grant } from '@/graphql/session'
import { grant, onSession } from '@/graphql/testSession'
import { useCart } from './useCart'
import { useCartId } from './useCartId'

const WINE = { productId: 'wine', quantity: 1 }
const NEW_CART = 'new-cart'

/** Mock shop state: the account's current cart, ordered or deleted carts, and a log of requests. */
function shop(own: string | null = null) {
  return {
    own,
    /** The cart whose order waits on a payment page. */
    unpaid: null as string | null,
    isUnreadable: false,
    isCartDown: false,
    joinsNothing: false,
    losesResponses: false,
    refuses: {} as Record<string, string>,
    asked: [] as string[],
    keys: [] as string[],
  }
}

/** Mounts `useCart` against the mock shop. `resolveSession` decides who the visitor is. */
function visiting(state: ReturnType<typeof shop>) {
  let resolveSession: (who: Grant | null) => void = () => undefined
  const { session, plugin } = onSession(() => new Promise((resolve) => (resolveSession = resolve)))
  const cart = (id: string | null) => id && { id, status: 'ACTIVE', itemCount: 1, items: [] }
  const { used } = onTestPage(
    useCart,
    ({ operationName, variables }) => {
      if (operationName === 'CurrentCart') {
        state.asked.push('read')
        if (state.isUnreadable) throw new TypeError('the connection was lost')
        if (state.isCartDown) return new ErrorResponse(variables.isGuest ? { cart: null } : { me: { id: 'ada', cart: null } })
        return variables.isGuest ? { cart: cart(variables.id) } : { me: { id: 'ada', cart: cart(state.own) } }
      }
      if (operationName === 'UnpaidOrders') {
        const node = { id: 'order', awaitingPayment: state.unpaid !== null, paymentMethodKind: 'HOSTED' }
        return { me: { id: 'ada', orders: { edges: [{ node }] } } }
      }
      if (operationName === 'ReturnToCart') {
        Object.assign(state, { own: state.unpaid, unpaid: null, refuses: {} })
        if (state.losesResponses) throw new TypeError('the connection was lost')
        return { returnToCart: { order: { id: 'order', status: 'CANCELLED' }, userErrors: [] } }
      }
      if (operationName === 'MergeCart') {
        state.asked.push(`join ${variables.input.cartId}`)
        if (state.joinsNothing) throw new TypeError('the connection was lost')
        const code = state.refuses[variables.input.cartId]
        return { mergeCart: code ? { cart: null, userErrors: [{ code, field: null, message: '' }] } : { cart: cart(state.own), userErrors: [] } }
      }
      const into: string = variables.input.cartId ?? NEW_CART
      state.asked.push(`add to ${into}`)
      state.keys.push(variables.input.idempotencyKey)
      if (state.losesResponses) throw new TypeError('the connection was lost')
      const code = state.refuses[into]
      const userErrors = code ? [{ code, field: null, message: '' }] : []
      return { addToCart: { cart: code ? null : cart(into), userErrors } }
    },
    [plugin],
  )
  return { ...used, resolveSession, session }
}

beforeEach(() => {
  useCartId().value = null
  sessionStorage.clear()
})

describe('adding an item as a guest', () => {
  it('uses the stored cart without loading it first', async () => {
    useCartId().value = 'guest-cart'
    const state = shop()
    state.isUnreadable = true
    const { addAll, resolveSession } = visiting(state)
    const adding = addAll([WINE])
    resolveSession(null)
    expect(await adding).toEqual([])
    expect(state.asked).toContain('add to guest-cart')
    expect(useCartId().value).toBe('guest-cart')
  })

  it('creates a cart if there is none, or it no longer exists', async () => {
    for (const before of [null, 'lost-cart']) {
      useCartId().value = before
      const state = shop()
      state.refuses['lost-cart'] = 'CART_NOT_FOUND'
      const { addAll, resolveSession } = visiting(state)
      resolveSession(null)
      expect(await addAll([WINE])).toEqual([])
      expect(useCartId().value).toBe(NEW_CART)
    }
  })
})

describe('adding an item as a customer', () => {
  it('uses the account’s cart, which is loaded once', async () => {
    const state = shop('own-cart')
    const { addAll, resolveSession } = visiting(state)
    const adding = addAll([WINE])
    resolveSession(grant('ada'))
    expect(await adding).toEqual([])
    await addAll([WINE])
    expect(state.asked).toEqual(['read', 'add to own-cart', 'add to own-cart'])
  })

  it('fails with a reason while the account’s cart cannot be loaded', async () => {
    const state = shop('own-cart')
    state.isUnreadable = true
    const { addAll, addFault, resolveSession } = visiting(state)
    resolveSession(grant('ada'))
    expect(await addAll([WINE])).toEqual([WINE])
    expect([addFault.value?.message, state.asked]).toEqual([expect.stringContaining('lost'), ['read', 'read']])

    state.isUnreadable = false
    expect(await addAll([WINE])).toEqual([])
    expect([addFault.value, state.asked.at(-1)]).toEqual([undefined, 'add to own-cart'])
  })

  it('uses the cart that another tab created after the order', async () => {
    const state = shop('ordered-cart')
    const { addAll, wasReplaced, resolveSession } = visiting(state)
    resolveSession(grant('ada'))
    await flushPromises()
    Object.assign(state, { own: 'next-cart', refuses: { 'ordered-cart': 'CART_NOT_ACTIVE' } })
    expect(await addAll([WINE, WINE])).toEqual([])
    const added = state.asked.filter((asked) => asked.startsWith('add'))
    expect(added).toEqual(['add to ordered-cart', 'add to next-cart', 'add to next-cart'])
    expect(wasReplaced.value).toBe(true)
  })

  it.each([null, 'left-cart'])('takes the cart back from its payment page, in a tab that shows %s', async (shown) => {
    const state = shop(shown)
    const { addAll, wasReplaced, resolveSession } = visiting(state)
    resolveSession(grant('ada'))
    await flushPromises()
    Object.assign(state, { own: null, unpaid: 'left-cart', refuses: { 'left-cart': 'CART_NOT_ACTIVE' } })
    expect(await addAll([WINE])).toEqual([])
    expect([state.asked.at(-1), wasReplaced.value]).toEqual(['add to left-cart', false])
  })

  it('starts no second cart while it is unknown whether the payment page has closed', async () => {
    const state = { ...shop(), unpaid: 'left-cart', losesResponses: true }
    const { addAll, addFault, resolveSession } = visiting(state)
    resolveSession(grant('ada'))
    expect(await addAll([WINE])).toEqual([WINE])
    expect([addFault.value?.message, state.asked]).toEqual([expect.stringContaining('lost'), ['read']])

    Object.assign(state, { unpaid: 'left-cart', losesResponses: false })
    await addAll([WINE])
    expect(state.asked.at(-1)).toBe('add to left-cart')
  })

  it('uses a cart that a failed order has reopened', async () => {
    const state = shop()
    const { addAll, resolveSession } = visiting(state)
    resolveSession(grant('ada'))
    await flushPromises()
    state.own = 'returned-cart'
    expect(await addAll([WINE])).toEqual([])
    expect(state.asked).toContain('add to returned-cart')
  })

  it('is not duplicated after a lost response, even once the new cart is known', async () => {
    const state = shop()
    state.losesResponses = true
    const { addAll, refresh, resolveSession } = visiting(state)
    resolveSession(grant('ada'))
    expect(await addAll([WINE])).toEqual([WINE])
    Object.assign(state, { own: NEW_CART, losesResponses: false })
    await refresh()
    expect(await addAll([WINE])).toEqual([])
    expect(state.keys[1]).toBe(state.keys[0])
    await addAll([WINE])
    expect(state.keys[2]).not.toBe(state.keys[0])
  })

  it('creates a cart if the only one is already ordered', async () => {
    const state = shop('ordered-cart')
    const { addAll, resolveSession } = visiting(state)
    resolveSession(grant('ada'))
    await flushPromises()
    Object.assign(state, { own: null, refuses: { 'ordered-cart': 'CART_NOT_ACTIVE' } })
    expect(await addAll([WINE])).toEqual([])
    expect(state.asked).toContain(`add to ${NEW_CART}`)
  })
})

describe('a cart reopened by its order', () => {
  /** Mounts a customer's page, and then changes the account's current cart. */
  async function returning(before: string | null) {
    const state = shop(before)
    const { refresh, resolveSession } = visiting(state)
    resolveSession(grant('ada'))
    await flushPromises()
    state.own = 'returned-cart'
    return { state, refresh, joins: () => state.asked.filter((asked) => asked.startsWith('join')) }
  }

  async function joined(before: string | null) {
    const { refresh, joins } = await returning(before)
    await refresh()
    await refresh()
    return joins()
  }

  it('is merged with a cart that was created meanwhile', async () => {
    expect(await joined('next-cart')).toEqual(['join next-cart'])
  })

  it('is not merged if there is no other cart', async () => {
    expect(await joined(null)).toEqual([])
    expect(await joined('returned-cart')).toEqual([])
  })

  it('is merged later after a failure, even across a reload', async () => {
    const { state, refresh, joins } = await returning('next-cart')
    state.joinsNothing = true
    await refresh()
    expect(joins()).toEqual(['join next-cart'])

    const reloaded = await returning('returned-cart')
    await reloaded.refresh()
    await reloaded.refresh()
    expect(reloaded.joins()).toEqual(['join next-cart'])
  })

  it('is not merged while a checkout has no response', async () => {
    const { refresh, joins } = await returning('next-cart')
    sessionStorage.setItem('prost.checkout.attempt', '{}')
    await refresh()
    expect(joins()).toEqual([])
    sessionStorage.removeItem('prost.checkout.attempt')
    await refresh()
    expect(joins()).toEqual(['join next-cart'])
  })
})

describe('a cart that does not fit into the account’s cart', () => {
  it.each([
    ['the guest', () => (useCartId().value = 'other-cart')],
    ['an earlier order', () => sessionStorage.setItem('prost.cart.hidden', 'other-cart')],
  ])('is shown, and merged once there is room: the cart of %s', async (_, leave) => {
    leave()
    const state = shop('own-cart')
    state.refuses['other-cart'] = 'CART_FULL'
    const { refresh, unmerged, resolveSession } = visiting(state)
    resolveSession(grant('ada'))
    await flushPromises()
    await refresh()
    expect(unmerged.value).toMatchObject({ cartId: 'other-cart', reason: { code: 'CART_FULL' } })

    state.refuses = {}
    await refresh()
    await refresh()
    expect(unmerged.value).toBeNull()
    expect(state.asked.filter((asked) => asked.startsWith('join'))).toEqual(['join other-cart', 'join other-cart'])
  })
})

describe('the last loaded cart', () => {
  it.each([
    ['a guest', null],
    ['a customer', grant('ada')],
  ])('is kept while it cannot be reloaded: the cart of %s', async (_, who) => {
    for (const outage of [{ isUnreadable: true }, { isCartDown: true }]) {
      useCartId().value = who ? null : 'guest-cart'
      const state = shop('own-cart')
      const { cart, count, error, refresh, resolveSession } = visiting(state)
      resolveSession(who)
      await flushPromises()
      expect(count.value).toBe(1)
      Object.assign(state, outage)
      expect((await refresh())?.id).toBe(who ? 'own-cart' : 'guest-cart')
      expect([cart.value?.itemCount, count.value, error.value]).toEqual([1, 1, expect.anything()])
    }
  })

  it('is dropped when the server returns no cart', async () => {
    const state = shop('own-cart')
    const { cart, refresh, resolveSession } = visiting(state)
    resolveSession(grant('ada'))
    await flushPromises()
    expect(cart.value?.id).toBe('own-cart')
    state.own = null
    expect(await refresh()).toBeNull()
  })

  it('is never shown to the next visitor', async () => {
    const state = shop('own-cart')
    const { cart, refresh, resolveSession, session } = visiting(state)
    resolveSession(grant('ada'))
    await flushPromises()
    expect(cart.value?.id).toBe('own-cart')
    state.isUnreadable = true
    await refresh()
    for (const next of [grant('bob'), null]) {
      session.adopt(next)
      expect(cart.value).toBeNull()
      expect(await refresh()).toBeNull()
    }
  })

  it('is dropped when the guest’s cart id changes', async () => {
    useCartId().value = 'guest-cart'
    const state = shop()
    const { cart, resolveSession } = visiting(state)
    resolveSession(null)
    await flushPromises()
    expect(cart.value?.id).toBe('guest-cart')
    state.isUnreadable = true
    useCartId().value = 'another-cart'
    await flushPromises()
    expect(cart.value).toBeNull()
  })
})
