import { describe, expect, it } from 'vitest'
import { isBackInCart, outcomeOf, stagesOf } from './progress'
import type { OrderProgress, OrderStatus } from './progress'

const timeline = (...events: string[]) =>
  events.map((event, second) => ({ event, at: `2026-03-01T09:30:0${second}Z`, service: 'orders', detail: null }))

const statesOf = (status: OrderStatus, ...events: string[]) =>
  stagesOf({ status, timeline: timeline(...events), payments: null }).map(({ state }) => state)

describe('the stages of an order', () => {
  it('progress in order', () => {
    expect(statesOf('PENDING')).toEqual(['current', 'waiting', 'waiting', 'waiting'])
    expect(statesOf('CART_VALIDATED', 'CartCheckoutInitiated', 'OrderPlaced')).toEqual([
      'done', 'current', 'waiting', 'waiting',
    ])
    expect(statesOf('INVENTORY_RESERVED', 'OrderPlaced', 'StockReserved', 'PaymentRequested')).toEqual([
      'done', 'done', 'current', 'waiting',
    ])
    expect(statesOf('CONFIRMED', 'OrderPlaced', 'StockReserved', 'PaymentProcessed', 'OrderConfirmed')).toEqual([
      'done', 'done', 'done', 'done',
    ])
  })

  it('are compensated in reverse after a decline', () => {
    const declined = ['OrderPlaced', 'StockReserved', 'PaymentRequested', 'PaymentFailed', 'OrderFailed', 'ReleaseRequested']
    expect(statesOf('FAILED', ...declined)).toEqual(['done', 'compensating', 'failed', 'never'])
    expect(statesOf('FAILED', ...declined, 'StockReleased', 'ReopenRequested')).toEqual([
      'compensating', 'compensated', 'failed', 'never',
    ])
    expect(statesOf('COMPENSATED', ...declined, 'StockReleased', 'ReopenRequested', 'CartReopened')).toEqual([
      'compensated', 'compensated', 'failed', 'never',
    ])
  })

  it('never show a payment if stock was missing', () => {
    expect(statesOf('COMPENSATED', 'OrderPlaced', 'StockReservationFailed', 'OrderFailed', 'CartReopened')).toEqual([
      'compensated', 'failed', 'never', 'never',
    ])
  })

  it('keep the cart stage done if a confirmed order is cancelled', () => {
    const confirmed = ['OrderPlaced', 'StockReserved', 'PaymentProcessed', 'OrderConfirmed']
    expect(statesOf('CANCELLED', ...confirmed, 'PaymentRefunded', 'StockReleased')).toEqual([
      'done', 'compensated', 'compensated', 'done',
    ])
  })

  const paymentOf = (status: OrderStatus, payment: string | null, ...events: string[]) => {
    const payments = (payment && [{ status: payment }]) as OrderProgress['payments']
    const history = timeline('OrderPlaced', 'StockReserved', 'PaymentProcessed', 'OrderConfirmed', 'PaymentRefunded', ...events)
    return stagesOf({ status, timeline: history, payments })[2]
  }

  it.each<[string, OrderStatus, string | null, string]>([
    ['it is partially refunded', 'DELIVERED', 'PARTIALLY_REFUNDED', 'done'],
    ['it is fully refunded', 'DELIVERED', 'REFUNDED', 'compensated'],
    ['the refunded amount is unknown', 'DELIVERED', null, 'done'],
    ['the amount is unknown, but the order is compensated', 'CANCELLED', null, 'compensated'],
  ])('show the payment’s state when %s', (_, status, payment, state) => {
    expect(paymentOf(status, payment)?.state).toBe(state)
  })

  it('wait for the remaining refund after a partial one', () => {
    expect(paymentOf('CANCELLING', 'PARTIALLY_REFUNDED', 'RefundRequested')?.state).toBe('compensating')
    expect(paymentOf('CANCELLED', 'REFUNDED', 'RefundRequested', 'PaymentRefunded')).toMatchObject({
      state: 'compensated',
      at: '2026-03-01T09:30:06Z',
    })
  })

  it('carry the time of their last change', () => {
    const [cart, stock] = stagesOf({
      status: 'CART_VALIDATED',
      timeline: timeline('CartCheckoutInitiated', 'OrderPlaced'),
      payments: [],
    })
    expect([cart?.at, stock?.at]).toEqual(['2026-03-01T09:30:01Z', null])
  })
})

describe('an order’s items', () => {
  const holding = (...ids: (string | null)[]) => ({ items: ids.map((id) => ({ product: id ? { id } : null })) })
  const isBack = (events: string[], ordered: (string | null)[], inCart: (string | null)[] | null) =>
    isBackInCart({ timeline: timeline(...events), ...holding(...ordered) }, inCart && (holding(...inCart) as never))

  it('are back in the cart if it was reopened and still has them all', () => {
    expect(isBack(['CartReopened'], ['tea', 'wine'], ['wine', 'glass', 'tea'])).toBe(true)
    expect(isBack(['CartReopened'], ['tea', 'wine'], ['wine'])).toBe(false)
    expect(isBack(['CartReopened'], ['tea'], null)).toBe(false)
  })

  it('are not back if the shopper added the same products again', () => {
    expect(isBack(['OrderConfirmed'], ['tea'], ['tea'])).toBe(false)
  })

  it('are back even if they are no longer sold', () => {
    expect(isBack(['CartReopened'], ['tea', null], ['tea', null])).toBe(true)
    expect(isBack(['CartReopened'], ['tea', null], ['tea'])).toBe(false)
  })
})

describe('the outcome of an order', () => {
  it('gives the reason of a failure only after compensation has finished', () => {
    expect(outcomeOf({ status: 'FAILED', failureCode: 'OUT_OF_STOCK' })).toBe('compensating')
    expect(outcomeOf({ status: 'COMPENSATED', failureCode: 'OUT_OF_STOCK' })).toBe('outOfStock')
    expect(outcomeOf({ status: 'COMPENSATED', failureCode: 'SOMETHING_NEW' })).toBe('failed')
    expect(outcomeOf({ status: 'COMPENSATED', failureCode: null })).toBe('failed')
  })
})

it('an order that the shopper pays later is awaited, and never promises a refund unpaid', () => {
  const transfer = { paymentMethod: 'bank_transfer', failureCode: null } as const
  expect(outcomeOf({ ...transfer, status: 'INVENTORY_RESERVED', awaitingPayment: true })).toBe('awaitingTransfer')
  expect(outcomeOf({ ...transfer, status: 'COMPENSATED', failureCode: 'EXPIRED' })).toBe('expired')
  expect(outcomeOf({ ...transfer, status: 'CANCELLED', payments: [] })).toBe('cancelledUnpaid')
})

const FIVE = { amount: '5.00', currencyCode: 'EUR' }

it.each([
  ['processing', { status: 'INVENTORY_RESERVED', paymentMethod: 'hosted', awaitingPayment: true, paymentProcessing: true }],
  ['confirmedDue', { status: 'CONFIRMED', paymentMethod: 'cash_on_delivery', balanceDue: FIVE }],
  ['confirmed', { status: 'CONFIRMED', paymentMethod: 'gift_card' }],
  ['cancelledUnpaid', { status: 'CANCELLED', paymentMethod: 'cash_on_delivery', payments: [{ captured: { amount: '0.00' } }] }],
  ['cancelledUnpaid', { status: 'CANCELLED', paymentMethodName: 'Mollie', payments: [{ captured: { amount: '0.00' } }] }],
  ['cancelled', { status: 'CANCELLED', paymentMethodKind: 'HOSTED', payments: [{ captured: { amount: '0.00' } }, { captured: FIVE }] }],
  ['confirmedGiftCards', { status: 'DELIVERED', requiresShipping: false, items: [{ giftCard: true }] }],
  ['confirmedDue', { status: 'DELIVERED', requiresShipping: false }],
  ['confirmedDue', { status: 'CONFIRMED', downloadConsentAt: '2026-03-31T10:00:00Z' }],
  ['giftCardUnavailable', { status: 'COMPENSATED', failureCode: 'GIFT_CARD_UNAVAILABLE' }],
  ['undelivered', { status: 'SHIPPED', fulfillments: [{ cancelledAt: null, deliveryStatus: 'RETURNED' }] }],
  ['shipped', { status: 'SHIPPED', fulfillments: [{ cancelledAt: '2026-03-31T10:00:00Z', deliveryStatus: 'RETURNED' }] }],
])('the outcome is %s for %j', (outcome, order) => {
  expect(outcomeOf(order as Parameters<typeof outcomeOf>[0])).toBe(outcome)
})

it('an order is not refunded while one of its payments is kept', () => {
  const payments = [{ status: 'REFUNDED' }, { status: 'CAPTURED' }] as OrderProgress['payments']
  expect(stagesOf({ status: 'CONFIRMED', timeline: timeline('PaymentProcessed', 'PaymentRefunded'), payments })[2]?.state).toBe('done')
})
