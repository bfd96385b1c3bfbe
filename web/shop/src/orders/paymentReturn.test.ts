import { expect, it } from 'vitest'
import { grant } from '@/graphql/testSession'
import { keepLinkToken, paymentReturn } from './paymentReturn'

const { user } = grant('ada')

it.each([
  ['by link, logged out', 'linked', 'returned', null, '#token=secret'],
  ['by link, logged in', 'linked', 'left', user, '#token=secret'],
  ['by the bare payment URL', 'other', 'returned', null, ''],
  ['from the checkout', 'other', 'returned', user, undefined],
  ['without paying', 'linked', null, user, undefined],
])('chooses the order page for a visitor who came %s', (_, id, payment, account, hash) => {
  keepLinkToken('linked', 'secret')
  expect(paymentReturn({ name: 'order', params: { id }, query: { payment } }, account)?.hash).toBe(hash)
})
