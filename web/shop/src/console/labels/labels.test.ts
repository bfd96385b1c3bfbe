import { expect, it } from 'vitest'
import { noticesOf } from './labels'

const cancelled = { cancelledAt: '2026-03-01T09:30:00Z' }

it.each([
  [{ status: 'PENDING' }, null, ['PENDING']],
  [{ status: 'FAILED' }, null, ['FAILED']],
  [{ status: 'VOIDED' }, null, ['FAILED']],
  [{ status: 'VOIDED' }, cancelled, []],
  [{ status: 'FAILED', needsAttention: true }, null, ['UNUSED']],
  [{ status: 'BOUGHT' }, {}, []],
  [{ status: 'BOUGHT', needsAttention: true }, cancelled, ['UNUSED']],
  [{ status: 'BOUGHT', needsAttention: true }, { ...cancelled, deliveryStatus: 'RETURNED' }, ['RETURNED']],
  [{ status: 'BOUGHT', needsAttention: true }, { deliveryStatus: 'PROBLEM' }, ['PROBLEM']],
  [{ status: 'BOUGHT', needsAttention: true }, { deliveryStatus: 'RETURNED' }, ['RETURNED']],
])('a label %j with the parcel %j has the notices %j', (label, parcel, kinds) => {
  const labels = [{ id: 'earlier', status: 'FAILED' }, { ...label, fulfillmentId: parcel && 'parcel' }]
  const order = { status: 'CONFIRMED', labels, fulfillments: parcel ? [{ id: 'parcel', ...parcel }] : [] }
  expect(noticesOf(order as unknown as Parameters<typeof noticesOf>[0]).map(({ kind }) => kind)).toEqual(kinds)
})
