import { expect, it } from 'vitest'
import { allowedQuantity } from './quantities'

it('rounds up to the step, within the limits', () => {
  expect([-1, 12, 13, 99].map((wanted) => allowedQuantity(wanted, { min: 12, max: 24, step: 6 }))).toEqual([12, 12, 18, 24])
  expect([allowedQuantity(Infinity, { step: 6 }), allowedQuantity(2.9), allowedQuantity(5000, null)]).toEqual([996, 2, 999])
})
