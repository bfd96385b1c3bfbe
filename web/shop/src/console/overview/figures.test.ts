import { expect, it } from 'vitest'
import { endings, funnelSteps } from './figures'

it('the funnel shows each step’s conversion rate, unless it would exceed the whole', () => {
  const steps = funnelSteps({
    cartsFilled: 10,
    checkouts: 20,
    confirmed: 12,
    shipped: 0,
    delivered: 0,
  })
  expect(steps.map(({ kept }) => kept)).toEqual([null, null, 0.6, 0, null])
  expect(steps[1]?.share).toBe(1)
})

it('outcomes are summed over the days', () => {
  const found = endings([
    { outcome: 'CONFIRMED', code: null, sagas: 3 },
    { outcome: 'CONFIRMED', code: null, sagas: 1 },
    { outcome: 'COMPENSATED', code: 'OUT_OF_STOCK', sagas: 4 },
  ])
  expect(found).toEqual([
    { outcome: 'CONFIRMED', code: null, sagas: 4, share: 0.5 },
    { outcome: 'COMPENSATED', code: 'OUT_OF_STOCK', sagas: 4, share: 0.5 },
  ])
})
