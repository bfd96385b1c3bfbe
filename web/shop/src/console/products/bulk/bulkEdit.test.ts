import { expect, it } from 'vitest'
import { toBulkInputs } from './bulkEdit'

it.each([
  [201, 1, [100, 100, 1]],
  [3, 2048, [2, 1]],
])('splits %i products of %i variants within the limits of the API', (length, variantCount, sizes) => {
  const targets = Array.from({ length }, (_, index) => ({ id: String(index), variantCount }))
  expect(toBulkInputs('publish', {}, targets).map(({ groupIds }) => groupIds.length)).toEqual(sizes)
})
