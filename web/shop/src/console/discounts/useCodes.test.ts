import { expect, it } from 'vitest'
import { ErrorResponse, onTestPage } from '@/graphql/onTestPage'
import { useCodeExport, useCodeGeneration } from './useCodes'

it('generates in batches, and repeats a lost batch with its idempotency key', async () => {
  const inputs: { count: number; idempotencyKey: string }[] = []
  const { used } = onTestPage(
    () => useCodeGeneration('sale'),
    ({ variables: { input } }) => {
      if (inputs.push(input) === 2) throw new Error('connection lost')
      return { generateDiscountCodes: { codes: Array.from({ length: input.count }, () => 'CODE'), userErrors: [] } }
    },
  )
  await used.generate(4_500, '')
  expect(used.codes.value).toHaveLength(2_000)
  expect(used.fault.value).toBeDefined()

  await used.generate(4_500, '')
  expect(used.codes.value).toHaveLength(4_500)
  expect(inputs.map(({ count }) => count)).toEqual([2_000, 2_000, 2_000, 500])
  expect(inputs[2]).toEqual(inputs[1])
  expect(new Set(inputs.map(({ idempotencyKey }) => idempotencyKey)).size).toBe(3)
})

it('exports all pages or nothing', async () => {
  const page = (code: string, endCursor: string | null) => ({
    discount: { id: 'sale', generatedCodes: { edges: [{ node: { code, used: false } }], pageInfo: { hasNextPage: endCursor !== null, endCursor } } },
  })
  let last: unknown = page('B', null)
  const { used } = onTestPage(
    () => useCodeExport('sale'),
    ({ variables }) => (variables.after ? last : page('A', 'next')),
  )
  expect((await used.readCodes())?.map(({ code }) => code)).toEqual(['A', 'B'])

  last = new ErrorResponse(null)
  expect(await used.readCodes()).toBeNull()
  expect(used.fault.value).toBeDefined()
})
