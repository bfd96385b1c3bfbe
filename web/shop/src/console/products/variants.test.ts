import { expect, it } from 'vitest'
import { addedCombinations, combinationsOf, endsValue, filterVariants, optionProblems, proposedSku, splitValues, titleOf, toOptionsInput } from './variants'

const size = { name: 'Size', values: ['S', 'M', ' M '] }
const color = { name: 'Color', values: ['Red', 'Blue'] }
const variants = combinationsOf([size, color]).map((options, index) => ({ sku: `CAP/${index}`, options }))
const titles = (found: Pick<(typeof variants)[number], 'options'>[]) => found.map(({ options }) => titleOf(options))
const kept = (name: string, ...values: string[]) => ({ name, previousName: name, values })

it('combines each distinct value of each option', () => {
  expect(titles(variants)).toEqual(['S / Red', 'S / Blue', 'M / Red', 'M / Blue'])
  expect(combinationsOf([size, { name: '', values: [] }])).toHaveLength(2)
})

it.each([
  ['Grüner Tee (100 g)', '', 'GRUNER-TEE-100-G-S-RED'],
  ['緑茶', '', '緑茶-S-RED'],
  ['Tea', 'T 1/2', 'T 1/2-S-Red'],
])('proposes a SKU for %s', (name, sku, proposal) => expect(proposedSku({ name, sku }, variants[0]?.options)).toBe(proposal))

it('requires distinct option names, values, and at most 100 variants', () => {
  expect(optionProblems([size, color])).toEqual([])
  expect(optionProblems([size, { name: 'size ', values: [] }]).map(({ problem }) => problem)).toEqual(['optionNameTaken', 'valueRequired'])
  const length = { name: 'Length', values: Array.from({ length: 51 }, (_, index) => `${index}`) }
  expect(optionProblems([size, length])).toEqual([{ name: 'optionValues1', problem: 'tooManyVariants', value: 100 }])
})

it.each([
  ['Orange, Navy', ['Orange', 'Navy']],
  ['S,M,\tL\r\nXL\n', ['S', 'M', 'L', 'XL']],
  ['0,5 l, 1,5 l,2,5 l', ['0,5 l', '1,5 l', '2,5 l']],
  ['38,40,42', ['38', '40', '42']],
  ['38, 40', ['38', '40']],
  ['"Red, dark", „Blau, hell“', ['Red, dark', 'Blau, hell']],
  ['27", 29"', ['27"', '29"']],
])('splits %j into values', (text, values) => expect(splitValues(text)).toEqual(values))

it('ends a typed value only at a comma that is no part of it', () => {
  expect(['Orange,', '38, ', '"a, b",', '1,', '"Red,', '"Red, '].map(endsValue)).toEqual([true, true, true, false, false, false])
})

it('renames an option by its previous name, and gives saved variants the first value of a new one', () => {
  const options = [{ ...kept('Color'), name: 'Colour ' }, { name: 'Fit', values: ['Slim', 'Wide'] }]
  expect(toOptionsInput(options)).toEqual([{ name: 'Colour', previousName: 'Color' }, { name: 'Fit', value: 'Slim' }])
})

it('adds only the variants that the new values make', () => {
  const sparse = variants.slice(0, 3)
  expect(titles(addedCombinations([kept('Size'), kept('Color')], sparse))).toEqual([])
  expect(titles(addedCombinations([kept('Size'), kept('Color', 'Navy')], sparse))).toEqual(['S / Navy', 'M / Navy'])
  expect(titles(addedCombinations([kept('Size', 'S', 'M'), kept('Color', 'Blue')], sparse))).toEqual(['M / Blue'])
  expect(titles(addedCombinations([{ name: 'Fit', values: ['Slim', 'Wide'] }], [{ options: [] }]))).toEqual(['Wide'])
})

it('removes an option only if the others tell the variants apart', () => {
  expect(optionProblems([kept('Color')], 0, variants)).toEqual([{ name: 'options', problem: 'identicalVariants' }])
  expect(optionProblems([kept('Color')], 0, variants.slice(0, 2))).toEqual([])
  expect(optionProblems([], 0, variants.slice(0, 1))).toEqual([])
})

it('filters by option values and by words in the title or SKU', () => {
  expect(titles(filterVariants(variants, 'blue', new Map([['Size', 'M']])))).toEqual(['M / Blue'])
  expect(titles(filterVariants(variants, ' cap/0 ', new Map([['Size', '']])))).toEqual(['S / Red'])
})
