import { flushPromises } from '@vue/test-utils'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { ref, watch } from 'vue'
import type { Plugin } from 'vue'
import { liveKey } from '@/graphql/live'
import type { Live, LiveState } from '@/graphql/live'
import { ErrorResponse, onTestPage } from '@/graphql/onTestPage'
import { grant, onSession } from '@/graphql/testSession'
import { useOrder } from './useOrder'

vi.mock('./usePaymentReturn', () => ({ usePaymentReturn: () => ({ isUnconfirmed: ref(false) }) }))

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

const WINE = { product: { id: 'wine' } }

const refunded = (status: string) => [{ refunds: [{ status }] }]

interface Story {
  status: string
  payments: object[] | null
  timeline?: object[]
  items?: object[]
  refunds?: object[]
  invoices?: object[]
  fulfillments?: object[]
}

/** Mounts an order's page against a mock shop, which can change its response, delay it or fail. */
async function following(story: Story, connection: LiveState = 'connected') {
  const shop = { ...story, takesMs: 0, fails: null as null | 'connection' | 'orders' }
  const id = ref('an-order')
  const live: Plugin = (app) => app.provide(liveKey, { state: ref(connection) } as unknown as Live)
  const { plugin } = onSession(() => Promise.resolve(grant('ada')))
  const { used } = onTestPage(
    () => useOrder(id),
    async ({ operationName, variables }) => {
      if (operationName === 'CurrentCart') return { me: { id: 'ada', cart: { id: 'a-cart', items: [WINE] } } }
      const { takesMs, fails, ...fields } = shop
      if (takesMs > 0) await new Promise((resolve) => setTimeout(resolve, takesMs))
      if (fails === 'connection') throw new TypeError('the connection was lost')
      if (fails === 'orders') return new ErrorResponse({ order: null })
      return { order: { id: variables.id, refunds: [], invoices: [], fulfillments: [], ...fields } }
    },
    [plugin, live],
  )
  await flushPromises()
  return { shop, id, order: used.order, isInCart: used.isInCart, error: used.error }
}

describe('a refund', () => {
  it('is polled even if the server is slower than the interval', async () => {
    const { shop, order } = await following({ status: 'CANCELLED', payments: refunded('PENDING') })
    expect(order.value?.payments).toEqual(refunded('PENDING'))
    Object.assign(shop, { payments: refunded('SUCCEEDED'), takesMs: 4_000 })
    await vi.advanceTimersByTimeAsync(10_000)
    expect(order.value?.payments).toEqual(refunded('SUCCEEDED'))
  })

  it('by line is polled from before the payment has it until its credit note exists', async () => {
    const { shop, order } = await following({ status: 'SHIPPED', payments: [], refunds: [{ byItem: true, status: 'PENDING' }] })
    shop.refunds = [{ byItem: true, status: 'SUCCEEDED' }]
    await vi.advanceTimersByTimeAsync(3_000)
    shop.invoices = [{ kind: 'CREDIT_NOTE' }]
    await vi.advanceTimersByTimeAsync(5_000)
    expect(order.value?.invoices).toEqual(shop.invoices)
  })

  it('is still polled after payments were briefly unavailable', async () => {
    const { shop, order } = await following({ status: 'CANCELLED', payments: refunded('PENDING') })
    shop.payments = null
    await vi.advanceTimersByTimeAsync(10_000)
    expect(order.value?.payments).toBeNull()
    shop.payments = refunded('SUCCEEDED')
    await vi.advanceTimersByTimeAsync(10_000)
    expect(order.value?.payments).toEqual(refunded('SUCCEEDED'))
  })
})

it('shows the invoice of an order that was confirmed before the first read', async () => {
  const { shop, order } = await following({ status: 'CONFIRMED', payments: [] })
  shop.invoices = [{ kind: 'INVOICE' }]
  await vi.advanceTimersByTimeAsync(5_000)
  expect(order.value?.invoices).toEqual(shop.invoices)
})

it('follows a parcel until the order is delivered', async () => {
  const { shop, order } = await following({ status: 'SHIPPED', payments: [], fulfillments: [{ deliveryStatus: 'IN_TRANSIT' }] })
  shop.status = 'DELIVERED'
  await vi.advanceTimersByTimeAsync(16_000)
  expect(order.value?.status).toBe('DELIVERED')
})

describe('the cart of a failed order', () => {
  it('is detected as reopened by reloading it once the order has settled', async () => {
    const failed = { status: 'FAILED', payments: [], timeline: [], items: [WINE] }
    const { shop, order, isInCart } = await following(failed, 'lost')
    expect(isInCart.value).toBe(false)
    const seen: unknown[] = []
    watch(isInCart, (value) => seen.push(value), { flush: 'sync' })
    Object.assign(shop, { status: 'COMPENSATED', takesMs: 100 })
    await vi.advanceTimersByTimeAsync(2_550)
    shop.timeline = [{ event: 'CartReopened' }]
    await vi.advanceTimersByTimeAsync(200)
    expect([order.value?.status, seen]).toEqual(['COMPENSATED', [null, true]])
  })
})

describe('an order that is briefly unavailable', () => {
  it.each(['connection', 'orders'] as const)('stays visible and is still polled: without %s', async (fails) => {
    const { shop, order, error } = await following({ status: 'PENDING', payments: [] }, 'lost')
    shop.fails = fails
    await vi.advanceTimersByTimeAsync(10_000)
    expect([order.value?.status, error.value]).toEqual(['PENDING', expect.anything()])
    Object.assign(shop, { fails: null, status: 'CONFIRMED' })
    await vi.advanceTimersByTimeAsync(10_000)
    expect([order.value?.status, error.value]).toEqual(['CONFIRMED', undefined])
  })

  it('is not shown in place of another order', async () => {
    const { shop, id, order } = await following({ status: 'CONFIRMED', payments: [] })
    shop.fails = 'connection'
    id.value = 'another-order'
    await flushPromises()
    expect(order.value).toBeNull()
  })
})
