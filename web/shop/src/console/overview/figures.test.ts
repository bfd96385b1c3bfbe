import { expect, it } from 'vitest'
import { endings, funnelSteps } from './figures'

it('the funnel shows each step’s conversion rate, unless it would exceed the whole', () => {
  const steps = funnelSteps({
    cartsFilled: 10,
    checkouts: 20,
    confirmed: 12,
  })
  expect(steps.map(({ kept }) => kept)).toEqual([null, null, 0.6])
  expect(steps[1]?.share).toBe(1)
})

it('failures are summed over the days, as a share of all outcomes', () => {
  const found = endings([
    { outcome: 'CONFIRMED', code: null, sagas: 3 },
    { outcome: 'CONFIRMED', code: null, sagas: 1 },
    { outcome: 'COMPENSATED', code: 'OUT_OF_STOCK', sagas: 3 },
    { outcome: 'COMPENSATED', code: 'OUT_OF_STOCK', sagas: 1 },
  ])
  expect(found).toEqual([
    { outcome: 'COMPENSATED', code: 'OUT_OF_STOCK', sagas: 4, share: 0.5 },
  ])
})
