import { expect, it } from 'vitest'
import { flagsOf, isShippable, transferOf } from './outcomes'

const order = (status: string, captured = '0.00', paymentMethodKind = 'BANK_TRANSFER') => ({
  status,
  paymentMethodKind,
  awaitingPayment: status === 'INVENTORY_RESERVED',
  payments: [{ captured: { amount: captured } }],
})

it('a bank transfer can be marked as paid once, also after its order has ended', () => {
  expect(transferOf(order('INVENTORY_RESERVED'))).toBe('awaited')
  expect([transferOf(order('CANCELLED')), transferOf(order('COMPENSATED'))]).toEqual(['late', 'late'])
  expect(transferOf(order('CANCELLED', '10.00'))).toBeNull()
  expect(transferOf(order('INVENTORY_RESERVED', '0.00', 'HOSTED'))).toBeNull()
  expect(transferOf({ ...order('COMPENSATED'), payments: [] })).toBeNull()
})

it('an order is flagged while a withdrawal is undecided, and not shippable if nothing is left', () => {
  const confirmed = { id: 'order', status: 'CONFIRMED', fulfillmentStatus: 'PARTIALLY_FULFILLED' }
  const withReturn = (status: string, withdrawalId: string | null) => ({ ...confirmed, returns: [{ status, withdrawalId }] })
  expect(flagsOf(withReturn('REQUESTED', null))).toEqual([])
  expect(flagsOf(withReturn('DECLINED', 'withdrawal'))).toEqual([])
  expect(flagsOf(withReturn('REQUESTED', 'withdrawal'))).toEqual(['WITHDRAWN'])
  expect(isShippable({ ...confirmed, fulfillmentStatus: 'NOTHING_TO_SHIP' })).toBe(false)
})
