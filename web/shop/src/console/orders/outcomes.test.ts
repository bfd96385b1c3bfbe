import { expect, it } from 'vitest'
import { flagsOf, isShippable, receivableOf } from './outcomes'

it.each([
  ['INVENTORY_RESERVED', 'bank_transfer', '6.00', ['0.00', '4.00'], { kind: 'awaited', amount: '6.00' }],
  ['INVENTORY_RESERVED', 'hosted', '10.00', ['0.00'], null],
  ['DELIVERED', 'cash_on_delivery', '10.00', ['0.00'], { kind: 'balance', amount: '10.00' }],
  ['CONFIRMED', 'bank_transfer', '0.00', ['10.00'], null],
  ['COMPENSATED', 'bank_transfer', '0.00', ['0.00', '4.00'], { kind: 'late', amount: '6.00' }],
  ['COMPENSATED', 'bank_transfer', '0.00', [], null],
  ['CANCELLED', 'bank_transfer', '0.00', ['10.00'], null],
  ['CANCELLED', 'cash_on_delivery', '0.00', ['0.00'], null],
])('for a %s order by %s with %s due and %j captured, staff can record %j', (status, paymentMethod, due, captured, receivable) => {
  const payments = captured.map((amount) => ({ captured: { amount } }))
  const order = { status, paymentMethod, payments, total: { amount: '10.00' }, balanceDue: { amount: due }, edits: [] }
  expect(receivableOf({ ...order, awaitingPayment: status === 'INVENTORY_RESERVED' })).toEqual(receivable)
})

it('an order is flagged while a withdrawal is undecided, and not shippable if nothing is left', () => {
  const confirmed = { id: 'order', status: 'CONFIRMED', fulfillmentStatus: 'PARTIALLY_FULFILLED' }
  const withReturn = (status: string, withdrawalId: string | null) => ({ ...confirmed, returns: [{ status, withdrawalId }] })
  expect(flagsOf(withReturn('REQUESTED', null))).toEqual([])
  expect(flagsOf(withReturn('DECLINED', 'withdrawal'))).toEqual([])
  expect(flagsOf(withReturn('REQUESTED', 'withdrawal'))).toEqual(['WITHDRAWN'])
  expect(isShippable({ ...confirmed, fulfillmentStatus: 'NOTHING_TO_SHIP' })).toBe(false)
})
