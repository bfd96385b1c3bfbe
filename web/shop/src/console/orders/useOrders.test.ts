import { flushPromises } from '@vue/test-utils'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { ErrorResponse, onTestPage } from '@/graphql/onTestPage'
import { asStaff } from '@/graphql/testSession'
import { useOrder } from './useOrders'

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

interface Story {
  status?: string
  payment?: string
  refunds?: string[]
  /** The status of a refund by line that payments has not stored yet, or that has no credit note. */
  itemRefund?: string
  handledAt?: string | null
  /** The field of the order that is unavailable. */
  unknown?: 'payments' | 'customerRecord'
}

const HANDLED = '2026-11-20T09:00:00Z'

/** An order with the fields that decide its poll interval. */
function responseFor({ status = 'DELIVERED', payment = 'CAPTURED', refunds = [], itemRefund, handledAt = HANDLED, unknown }: Story) {
  const payments = [{ status: payment, refunds: refunds.map((refund) => ({ status: refund })) }]
  const balanceDue = { amount: '0.00' }
  const afterSale = { balanceDue, refunds: itemRefund ? [{ id: 'refund', status: itemRefund, amount: { amount: '1.00' } }] : [], invoices: [{ refundId: null }] }
  const data = { order: { status, customerRecord: {}, payments, ...afterSale }, saga: { status, events: [{ deliveries: [{ handledAt }] }] } }
  if (!unknown) return data
  const order = { ...data.order, [unknown]: null }
  return new ErrorResponse({ ...data, order }, { message: 'a service is down', path: ['order', unknown] })
}

/** Mounts an order's page and counts its requests. The test may change `story`. */
async function following(story: Story) {
  const shop = { story, asked: 0 }
  const { used } = onTestPage(
    () => useOrder('an-order'),
    () => {
      shop.asked += 1
      return responseFor(shop.story)
    },
    [asStaff('ORDERS_READ', 'CUSTOMERS_READ', 'SYSTEM_READ')],
  )
  await flushPromises()
  return { shop, order: used.order, error: used.error, changed: used.changed }
}

async function pass(ms: number) {
  await vi.advanceTimersByTimeAsync(ms)
  await flushPromises()
}

describe('an order in the console', () => {
  it('is polled slowly once it has settled', async () => {
    const { shop } = await following({ payment: 'PARTIALLY_REFUNDED', refunds: ['SUCCEEDED', 'FAILED'] })
    await pass(10_000)
    expect(shop.asked).toBe(1)
    await pass(10_000)
    expect(shop.asked).toBe(2)
  })

  it.each<[string, Story]>([
    ['the order', { status: 'CANCELLING' }],
    ['a payment that is not decided', { payment: 'PENDING' }],
    ['a payment that is not captured', { payment: 'AUTHORIZED' }],
    ['a refund', { refunds: ['SUCCEEDED', 'PENDING'] }],
    ['a refund by line', { itemRefund: 'PENDING' }],
    ['a credit note', { itemRefund: 'SUCCEEDED' }],
    ['payments that cannot be asked', { unknown: 'payments' }],
    ['an undelivered event', { handledAt: null }],
  ])('is polled quickly while something is pending: %s', async (_, story) => {
    const { shop } = await following(story)
    await pass(10_000)
    expect(shop.asked).toBe(6)
  })

  it('shows a completed refund promptly, and then polls slowly', async () => {
    const { shop, order } = await following({ refunds: ['PENDING'] })
    shop.story = { payment: 'REFUNDED', refunds: ['SUCCEEDED'] }
    await pass(2_000)
    expect(order.value?.payments?.[0]?.status).toBe('REFUNDED')
    await pass(18_000)
    expect(shop.asked).toBe(2)
  })

  it('is polled quickly for a while after a change, so that a new invoice appears', async () => {
    const { shop, changed } = await following({})
    changed()
    await pass(0)
    await pass(10_000)
    expect(shop.asked).toBe(7)
    await pass(6_000)
    const asked = shop.asked
    await pass(10_000)
    expect(shop.asked).toBe(asked)
  })

  it('is shown without its payments while they are unavailable', async () => {
    const { shop, order, error } = await following({ unknown: 'payments' })
    expect([order.value?.status, order.value?.payments, error.value]).toEqual(['DELIVERED', null, undefined])
    shop.story = {}
    await pass(2_000)
    expect(order.value?.payments).toHaveLength(1)
  })

  it('is not shown while its customer is unavailable, who would appear deleted', async () => {
    const { order, error } = await following({ unknown: 'customerRecord' })
    expect([order.value, error.value]).toEqual([undefined, expect.anything()])
  })
})
