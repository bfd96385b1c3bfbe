import { expect, it } from 'vitest'
import type { OrderStatus } from './progress'
import { stepsOf } from './steps'

const order = (status: OrderStatus) => ({ status, timeline: [], createdAt: '2026-03-01T09:30:00Z', shippedAt: null, deliveredAt: null })

it.each<[OrderStatus, string[]]>([
  ['INVENTORY_RESERVED', ['placed']],
  ['CONFIRMED', ['placed', 'paid']],
  ['SHIPPED', ['placed', 'paid', 'shipped']],
  ['DELIVERED', ['placed', 'paid', 'shipped', 'delivered']],
])('an order in status %s has done %j', (status, done) => {
  expect(stepsOf(order(status)).flatMap(({ name, isDone }) => (isDone ? [name] : []))).toEqual(done)
})

it.each<OrderStatus>(['FAILED', 'COMPENSATED', 'CANCELLING', 'CANCELLED'])('an order in status %s has no steps', (status) => {
  expect(stepsOf(order(status))).toEqual([])
})

it('cash on delivery is confirmed, not paid, before it ships', () => {
  expect(stepsOf({ ...order('SHIPPED'), paymentMethod: 'cash_on_delivery' })[1]?.name).toBe('confirmed')
})
