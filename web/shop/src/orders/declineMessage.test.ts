import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { DEFAULT_REASON, declineMessageOf } from './declineMessage'

it.each([
  ['app_1', 'Saldo te laag', 'Saldo te laag'],
  ['app_1', DEFAULT_REASON, null],
  ['hosted', 'Your card has expired.', null],
])('a decline by %s with "%s" shows %s', (paymentMethod, failureReason, shown) => {
  expect(declineMessageOf({ paymentMethod, failureReason, failureCode: 'PAYMENT_DECLINED' })).toBe(shown)
})

it('the default reason is the server’s', () => {
  expect(readFileSync('../../services/payments/src/app_payments/pages.rs', 'utf8')).toContain(`"${DEFAULT_REASON}"`)
})
