import { expect, it } from 'vitest'
import { priceChanges, repricingProblem } from './repricing'
import { variant } from './testVariant'

it.each([
  ['1.15', 'EUR', 'decrease', '10', 'none', '1.04'],
  ['20.00', 'EUR', 'decrease', '12,5', 'whole', '18.00'],
  ['20.00', 'EUR', 'increase', '11', 'ninetyNine', '21.99'],
  ['20.00', 'EUR', 'increase', '13', 'ninetyNine', '22.99'],
  ['0.80', 'EUR', 'decrease', '10', 'ninetyNine', '0.72'],
  ['0.40', 'EUR', 'decrease', '10', 'whole', '0.36'],
  ['10.20', 'EUR', 'increase', '1', 'ninetyNine', '10.30'],
  ['9.99', 'EUR', 'increase', '4', 'ninetyNine', '10.39'],
  ['1.49', 'EUR', 'decrease', '5', 'ninetyNine', '1.42'],
  ['0.50', 'EUR', 'increase', '5', 'ninetyNine', '0.53'],
  ['0.00', 'EUR', 'increase', '10', 'ninetyNine', undefined],
  ['1255', 'JPY', 'increase', '10', 'ninetyNine', '1381'],
  ['10.000', 'KWD', 'increase', '10', 'ninetyNine', '10.990'],
  ['20.00', 'EUR', 'set', '9,9', 'whole', '9.90'],
] as const)('%s %s, %s %s, rounding %s: %s', (price, currency, mode, amount, rounding, expected) => {
  expect(priceChanges([variant('A', price, currency)], { mode, amount, rounding })[0]?.price.amount).toBe(expected)
})

it('flags a price that reaches the compare-at price', () => {
  const onSale = ['11.00', '11.01'].map((amount) => ({ ...variant(amount), compareAtPrice: { amount, currencyCode: 'EUR' } }))
  expect(priceChanges(onSale, { mode: 'increase', amount: '10', rounding: 'none' }).map(({ endsSale }) => endsSale)).toEqual([true, false])
})

it.each(['', '0', '-10', '100', 'ten'])('rejects a decrease by "%s" percent', (amount) => {
  expect(repricingProblem({ mode: 'decrease', amount, rounding: 'none' }, ['EUR'])).toMatchObject({ problem: 'percent' })
})

it('sets a price only within one currency and its decimals', () => {
  const set = { mode: 'set', amount: '5.5', rounding: 'none' } as const
  expect(repricingProblem(set, ['EUR', 'USD'])).toMatchObject({ problem: 'mixedCurrencies' })
  expect(repricingProblem(set, ['JPY'])).toMatchObject({ problem: 'wholeNumber' })
  expect(repricingProblem({ ...set, mode: 'increase' }, ['EUR', 'JPY'])).toBe(false)
})
