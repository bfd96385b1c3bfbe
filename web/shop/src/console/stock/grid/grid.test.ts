import { expect, it } from 'vitest'
import { onTestPage } from '@/graphql/onTestPage'
import type { MockRequest } from '@/graphql/onTestPage'
import { itemsOf } from '../count'
import { stockOf, variant } from '../testVariant'
import { availableAfter, valueOf } from './cells'
import { paste, readBlock } from './paste'
import { useEdits } from './useEdits'
import { useScan } from './useScan'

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

/** `respond` gets each save. The search finds every variant, as a loose match might. */
function editing(respond: (input: MockRequest['variables']) => unknown[] = ({ items }) => items.map(() => saved), catalogue = CATALOGUE) {
  const inputs: MockRequest['variables'][] = []
  const use = () => {
    const edits = useEdits()
    return { ...edits, scan: useScan(edits) }
  }
  const { used } = onTestPage(use, ({ operationName, variables }) => {
    if (operationName === 'GridBySku') return { productsBySku: variables.skus.map((sku: string) => catalogue.find((other) => other.sku === sku) ?? null) }
    if (operationName === 'Grid') return { products: { edges: catalogue.map((node) => ({ node })) } }
    inputs.push(variables.input)
    const results = respond(variables.input) as (typeof saved)[]
    if (operationName === 'UpdateBySku') return { updateProductsBySku: { results, userErrors: [] } }
    return { countStock: { results, userErrors: results.flatMap(({ userErrors }) => userErrors) } }
  })
  return { ...used, inputs }
}

it('sold units stay sold, and only locations that sell online add to the available stock', () => {
  const entry = (key: string, text: string) => ({ variant: saddle, key, text, seen: '13' })
  expect(availableAfter([entry('main', '13')], ['main']).get('saddle')).toBe(9)
  expect(availableAfter([entry('main', '3')], ['main']).get('saddle')).toBe(-1)
  expect(availableAfter([entry('main', '3'), entry('shop', '2'), entry('attic', '50')], ['main', 'shop']).get('saddle')).toBe(1)
})

it('sends the figure that staff saw first, even if the list has reloaded', async () => {
  const { enter, save, inputs, all } = editing()
  enter(saddle, 'main', '1')
  enter({ ...saddle, stock: stockOf(20) }, 'main', '12')
  enter(saddle, 'shop', '0')
  expect(await save(' ')).toBe(true)
  expect(inputs).toMatchObject([{ reason: null, items: [{ onHand: 12, expectedOnHand: 13 }, { locationId: 'shop', onHand: 0, expectedOnHand: 0 }] }])
  expect(all.value).toEqual([])
})

it.each(['', '-1', '1.5', '4006381333931'])('saves nothing while an entry is “%s”', async (text) => {
  const { enter, save, inputs } = editing()
  enter(saddle, 'main', text)
  expect(await save('')).toBe(false)
  expect(inputs).toEqual([])
  expect(itemsOf([{ variant: saddle, text }])).toBeNull()
})

it('keeps a line whose stock has changed, asks again with the new figure, and names short orders', async () => {
  const orders = [{ orderId: 'o', quantity: 1, order: { id: 'o', number: 'P-1' } }]
  const changed = { stock: { ...stockOf(11), shortOrders: [] }, userErrors: [{ code: 'STOCK_CHANGED', field: null, message: '' }] }
  const { enter, save, inputs, all, userErrors, shortages } = editing(({ items }) =>
    items.length === 2 ? [changed, { ...saved, stock: { ...stockOf(3), shortOrders: orders } }] : [saved],
  )
  enter(saddle, 'main', '12')
  enter(bell, 'main', '3')
  expect(await save('')).toBe(false)
  expect(all.value).toMatchObject([{ variant: { id: 'saddle' }, seen: '11', text: '', error: { code: 'STOCK_CHANGED' } }])
  expect(userErrors.value).toEqual([])
  expect([...shortages.values()]).toMatchObject([{ name: 'bell', orders }])

  expect(await save('')).toBe(false)
  enter(saddle, 'main', '10')
  expect(await save('')).toBe(true)
  expect(inputs[1]?.items).toMatchObject([{ productId: 'saddle', onHand: 10, expectedOnHand: 11 }])
  expect(inputs[1]?.idempotencyKey).not.toBe(inputs[0]?.idempotencyKey)
})

it('saves a long count in batches, and repeats a batch without a response under the same key', async () => {
  const { enter, save, inputs, all } = editing(({ items }) => {
    if (inputs.length === 2) throw new Error('lost')
    return items.map(() => saved)
  })
  for (let index = 0; index < 150; index++) enter(variant(`v${index}`), 'main', '1')
  expect(await save('')).toBe(false)
  expect(all.value).toHaveLength(50)
  expect(await save('')).toBe(true)
  expect(inputs[2]).toEqual(inputs[1])
})

it('each scan of an exact barcode or SKU adds one, starting from zero', async () => {
  const { scan, all } = editing()
  await Promise.all([scan('4001', 'main'), scan('4001', 'main')])
  expect(await scan('SADDLE', 'main')).toEqual({ outcome: 'counted', name: 'saddle', counted: 3 })
  expect(await scan('4001', 'shop')).toMatchObject({ counted: 1 })
  expect(all.value).toMatchObject([{ seen: '13', text: '3' }, { seen: '0', text: '1' }])
})

it.each([['400', 'unknown'], ['7', 'ambiguous'], ['BOX', 'bundle'], ['CARD', 'untracked']])('a scan of %s is %s, and counts nothing', async (code, outcome) => {
  const { scan, all } = editing()
  expect(await scan(code, 'main')).toMatchObject({ outcome })
  expect(all.value).toEqual([])
})

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })

it.each([
  ['price', '12,5', euros('12.50')],
  ['price', '1,200', undefined],
  ['price', '', undefined],
  ['cost', ' ', null],
  ['weightGrams', '250,00', 250],
  ['weightGrams', '1.000', undefined],
  ['barcode', '004001', '004001'],
  ['barcode', '4,00638E+12', undefined],
  ['tariffCode', '6109.10 00', '61091000'],
  ['tariffCode', '6109', undefined],
  ['originCountry', 'pt', 'PT'],
  ['originCountry', 'Portugal', undefined],
])('reads the %s “%s”', (key, text, value) => {
  expect(valueOf({ variant: saddle, key, text, seen: '' })).toEqual(value)
})

it('saves the changed fields of a variant together, and keeps a refused one with the error at its cell', async () => {
  const refused = { userErrors: [{ code: 'VALIDATION_FAILED', field: ['price', 'amount'], message: '' }] }
  const { enter, save, inputs, all } = editing(() => [saved, refused])
  for (const row of [saddle, bell]) {
    enter(row, 'price', '9')
    enter(row, 'barcode', '')
  }
  enter(saddle, 'compareAtPrice', '9')
  expect([await save(''), inputs]).toEqual([false, []])
  enter(saddle, 'compareAtPrice', '10')
  expect(await save('')).toBe(false)
  expect(inputs[0]?.items[0]).toEqual({ sku: 'SADDLE', expectedVersion: 1, price: euros('9.00'), compareAtPrice: euros('10.00'), barcode: null })
  expect(all.value.map(({ variant, key, error }) => [variant.id, key, Boolean(error)])).toEqual([['bell', 'price', true], ['bell', 'barcode', false]])
})

it('marks the cells that a colleague has changed, before it saves on top of their version', async () => {
  const { enter, refresh, remove, save, inputs, all } = editing(undefined, [{ ...saddle, version: 2, weightGrams: 300, originCountry: 'PT' }])
  enter(saddle, 'weightGrams', '250')
  enter(saddle, 'cost', '4')
  enter(saddle, 'originCountry', 'PT')
  enter(bell, 'cost', '1')
  await refresh()
  expect(all.value.map(({ key, seen, conflict }) => [key, seen, conflict])).toEqual([['weightGrams', '300', 'changed'], ['cost', '', undefined], ['cost', '', 'gone']])
  expect(await save('')).toBe(false)
  all.value.slice(2).forEach(remove)
  expect(await save('')).toBe(true)
  expect(inputs).toMatchObject([{ items: [{ sku: 'SADDLE', expectedVersion: 2, weightGrams: 250 }] }])
})

it.each([
  ['1\r\n\r\n2,5\r\n', [['1'], [''], ['2,5']]],
  ['a\t\n\tb', [['a', ''], ['', 'b']]],
  ['"a\n""b"""\t5" nail\n\n', [['a\n"b"', '5" nail'], ['']]],
])('reads the block %j', (text, rows) => {
  expect(readBlock(text)).toEqual(rows)
})

const firstRows = async (count: number) => CATALOGUE.slice(0, count)

it('a pasted empty cell clears a field but counts nothing, and values that no cell takes are named', async () => {
  const edits = editing()
  const result = await paste(readBlock('\t\n40012\t2\n7\n7\n\t3\n'), ['barcode', 'main'], firstRows, edits)
  expect(result).toEqual({ outcome: 'done', n: 5, last: 'box', skipped: ['box'] })
  expect(edits.all.value).toMatchObject([{ variant: { id: 'saddle' }, key: 'barcode', text: '' }, { variant: { id: 'bell' }, key: 'main', text: '2' }])
})

it.each([
  ['tooTall', '1\n'.repeat(7), firstRows],
  ['tooWide', '1\t2', firstRows],
  ['tooLong', '1\n'.repeat(1001), firstRows],
  ['failed', '1\n2', () => Promise.reject(new Error('lost'))],
])('pastes nothing, and says why: %s', async (outcome, text, readRows) => {
  const edits = editing()
  expect(await paste(readBlock(text), ['weightGrams'], readRows, edits)).toMatchObject({ outcome })
  expect(edits.all.value).toEqual([])
})
