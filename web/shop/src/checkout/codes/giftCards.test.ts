import { expect, it } from 'vitest'
import { splitTotal } from './giftCards'

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })
const minimumCharges = [{ paymentMethod: 'hosted', amount: euros('0.50') }]

it.each([
  [['50.00'], 'hosted', ['49.80', '0.50']],
  [['50.00'], 'bank_transfer', ['50.00', '0.30']],
  [['50.00', '0.10'], 'hosted', ['49.80', '0.00', '0.50']],
  [['50.00', '5.00'], 'hosted', ['50.00', '0.30', '0.00']],
])('cards of %j and %s split 50.30 into %j', (balances, method, expected) => {
  const cards = balances.map((amount) => ({ code: amount, lastCharacters: 'AB12', balance: euros(amount), minimumCharges }))
  const { shares, left } = splitTotal(euros('50.30'), cards, method)
  expect([...shares.map(({ amount }) => amount.amount), left.amount]).toEqual(expected)
})
