import { expect, it } from 'vitest'
import { setShop } from '@/shop/useShop'
import { NO_FILTERS, filterOf } from './orderFilter'

it.each([
  [{}, { view: 'ALL', test: null }],
  [{ q: 'Ohm' }, { view: null, status: null }],
  [{ view: 'TO_SHIP' }, { view: 'TO_SHIP', test: false }],
  [{ view: 'SHIPPING_PROBLEMS' }, { view: 'SHIPPING_PROBLEMS', test: null }],
  [{ view: 'BALANCE_DUE' }, { view: 'UNPAID', balanceDue: null }],
  [{ payment: 'UNPAID' }, { view: 'UNPAID', paymentStatus: null, balanceDue: null }],
  [{ payment: 'PENDING', status: 'SHIPPED' }, { view: 'UNPAID', status: 'SHIPPED', paymentStatus: null }],
  [{ payment: 'UNPAID', view: 'TO_SHIP' }, { view: 'TO_SHIP', paymentStatus: null, balanceDue: true }],
  [{ status: 'CONFIRMED' }, { view: 'TO_SHIP', status: null }],
  [{ status: 'COMPENSATED' }, { view: null, status: 'COMPENSATED' }],
  [{ awaitingPayment: 'true' }, { view: 'UNPAID' }],
  [{ view: 'x', payment: 'x' }, { view: 'ALL', paymentStatus: null }],
])('in a live shop, the URL parameters %j ask for %j', (parameters, filter) => {
  setShop({ live: true })
  expect(filterOf({ ...NO_FILTERS, ...parameters })).toMatchObject(filter)
})
