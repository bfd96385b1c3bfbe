import { expect, it } from 'vitest'
import { bulkProblem, toBulkInput } from './bulkEdit'
import type { BulkForm } from './bulkEdit'

const euros = [{ id: 'g1', variantCount: 2, currencyCode: 'EUR' }]
const mixed = [...euros, { id: 'g2', variantCount: 1, currencyCode: 'USD' }]
const price = (mode: BulkForm['mode'], amount: string) => ({ mode, amount, categoryId: '' })

it('sends a price or a signed percentage', () => {
  expect(toBulkInput('price', price('set', '9,90'), euros)).toEqual({ groupIds: ['g1'], price: { amount: '9.9', currencyCode: 'EUR' } })
  expect(toBulkInput('price', price('decrease', '12,5'), euros)).toEqual({ groupIds: ['g1'], priceChangePercent: '-12.5' })
  expect(toBulkInput('price', price('increase', '10'), euros)).toEqual({ groupIds: ['g1'], priceChangePercent: '10' })
})

it.each(['', '0', '-10', '100', 'ten'])('rejects a decrease by "%s" percent', (amount) => {
  expect(bulkProblem('price', price('decrease', amount), euros)).toMatchObject({ problem: 'percent' })
})

it('sets one price only within one currency', () => {
  expect(bulkProblem('price', price('set', '5'), mixed)).toMatchObject({ problem: 'mixedCurrencies' })
  expect(bulkProblem('price', price('increase', '5'), mixed)).toBe(false)
})
