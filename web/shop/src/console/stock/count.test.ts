import { expect, it } from 'vitest'
import { onTestPage } from '@/graphql/onTestPage'
import type { MockRequest } from '@/graphql/onTestPage'
import { availableAfter, itemsOf } from './count'
import { stockOf, variant } from './testVariant'
import { useCount, useScan } from './useCount'

const saddle = variant('saddle', { barcode: '4001' })
const bell = variant('bell', { barcode: '40012' })
const CATALOGUE = [
  saddle,
  bell,
  variant('red', { barcode: '7' }),
  variant('blue', { barcode: '7' }),
  variant('box', { components: [{ productId: 'bell' }] }),
  variant('card', { stockPolicy: 'UNTRACKED' }),
]
const saved = { stock: { ...stockOf(13), shortOrders: [] }, userErrors: [] }

/** `respond` gets each count. The search finds every variant, as a loose match might. */
function counting(respond: (input: MockRequest['variables']) => unknown[] = ({ items }) => items.map(() => saved)) {
  const inputs: MockRequest['variables'][] = []
  const use = () => {
    const count = useCount()
    return { ...count, scan: useScan(count) }
  }
  const { used } = onTestPage(use, ({ operationName, variables }) => {
    if (operationName === 'StockBySku') return { productsBySku: variables.skus.map((sku: string) => CATALOGUE.find((other) => other.sku === sku) ?? null) }
    if (operationName === 'StockList') return { products: { edges: CATALOGUE.map((node) => ({ node })) } }
    inputs.push(variables.input)
    const results = respond(variables.input) as (typeof saved)[]
    return { countStock: { results, userErrors: results.flatMap(({ userErrors }) => userErrors) } }
  })
  return { ...used, inputs }
}

it('sold units stay sold, and only locations that sell online add to the available stock', () => {
  const entry = (locationId: string, text: string) => ({ variant: saddle, locationId, text, seen: 13 })
  expect(availableAfter([entry('main', '13')], ['main']).get('saddle')).toBe(9)
  expect(availableAfter([entry('main', '3')], ['main']).get('saddle')).toBe(-1)
  expect(availableAfter([entry('main', '3'), entry('shop', '2'), entry('attic', '50')], ['main', 'shop']).get('saddle')).toBe(1)
})

it('sends the figure that staff saw first, even if the list has reloaded', async () => {
  const { enter, save, inputs, entries } = counting()
  enter(saddle, 'main', '1')
  enter({ ...saddle, stock: stockOf(20) }, 'main', '12')
  enter(saddle, 'shop', '0')
  expect(await save(' ')).toBe(true)
  expect(inputs).toMatchObject([{ reason: null, items: [{ onHand: 12, expectedOnHand: 13 }, { locationId: 'shop', onHand: 0, expectedOnHand: 0 }] }])
  expect(entries.value).toEqual([])
})

it.each(['', '-1', '1.5', '4006381333931'])('saves nothing while an entry is “%s”', async (text) => {
  const { enter, save, inputs } = counting()
  enter(saddle, 'main', text)
  expect(await save('')).toBe(false)
  expect(inputs).toEqual([])
  expect(itemsOf([{ variant: saddle, text }])).toBeNull()
})

it('keeps a line whose stock has changed, asks again with the new figure, and names short orders', async () => {
  const orders = [{ orderId: 'o', quantity: 1, order: { id: 'o', number: 'P-1' } }]
  const changed = { stock: { ...stockOf(11), shortOrders: [] }, userErrors: [{ code: 'STOCK_CHANGED', field: null, message: '' }] }
  const { enter, save, inputs, entries, errors, shortages } = counting(({ items }) =>
    items.length === 2 ? [changed, { ...saved, stock: { ...stockOf(3), shortOrders: orders } }] : [saved],
  )
  enter(saddle, 'main', '12')
  enter(bell, 'main', '3')
  expect(await save('')).toBe(false)
  expect(entries.value).toMatchObject([{ variant: { id: 'saddle' }, seen: 11, text: '', error: { code: 'STOCK_CHANGED' } }])
  expect(errors.value).toEqual([])
  expect([...shortages.values()]).toMatchObject([{ name: 'bell', orders }])

  expect(await save('')).toBe(false)
  enter(saddle, 'main', '10')
  expect(await save('')).toBe(true)
  expect(inputs[1]?.items).toMatchObject([{ productId: 'saddle', onHand: 10, expectedOnHand: 11 }])
  expect(inputs[1]?.idempotencyKey).not.toBe(inputs[0]?.idempotencyKey)
})

it('saves a long count in batches, and repeats a batch without a response under the same key', async () => {
  const { enter, save, inputs, entries } = counting(({ items }) => {
    if (inputs.length === 2) throw new Error('lost')
    return items.map(() => saved)
  })
  for (let index = 0; index < 150; index++) enter(variant(`v${index}`), 'main', '1')
  expect(await save('')).toBe(false)
  expect(entries.value).toHaveLength(50)
  expect(await save('')).toBe(true)
  expect(inputs[2]).toEqual(inputs[1])
})

it('each scan of an exact barcode or SKU adds one, starting from zero', async () => {
  const { scan, entries } = counting()
  await Promise.all([scan('4001', 'main'), scan('4001', 'main')])
  expect(await scan('SADDLE', 'main')).toEqual({ outcome: 'counted', name: 'saddle', counted: 3 })
  expect(await scan('4001', 'shop')).toMatchObject({ counted: 1 })
  expect(entries.value).toMatchObject([{ seen: 13, text: '3' }, { seen: 0, text: '1' }])
})

it.each([['400', 'unknown'], ['7', 'ambiguous'], ['BOX', 'bundle'], ['CARD', 'untracked']])('a scan of %s is %s, and counts nothing', async (code, outcome) => {
  const { scan, entries } = counting()
  expect(await scan(code, 'main')).toMatchObject({ outcome })
  expect(entries.value).toEqual([])
})
