import { expect, it } from 'vitest'
import { combinationsOf, editedOptionProblems, filterVariants, keepsVariantsDistinct, newOptionProblems, proposedSku, titleOf, toOptionsInput } from './variants'

const size = { name: 'Size', values: ['S', 'M', ' M '] }
const color = { name: 'Color', values: ['Red', 'Blue'] }
const variants = combinationsOf([size, color]).map((options, index) => ({ sku: `CAP/${index}`, options }))
const titles = (found: typeof variants) => found.map(({ options }) => titleOf(options))
const kept = (name: string) => ({ name, previousName: name, value: '' })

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
  expect(newOptionProblems([size, color])).toEqual([])
  expect(newOptionProblems([size, { name: 'size ', values: [] }]).map(({ problem }) => problem)).toEqual(['optionNameTaken', 'valueRequired'])
  const length = { name: 'Length', values: Array.from({ length: 51 }, (_, index) => `${index}`) }
  expect(newOptionProblems([size, length])).toEqual([{ name: 'optionValues1', problem: 'tooManyVariants', value: 100 }])
})

it('renames an option by its previous name, and requires a value for a new one', () => {
  const options = [{ ...kept('Color'), name: 'Colour ' }, { name: 'Fit', previousName: null, value: '' }]
  expect(editedOptionProblems(options)).toEqual([{ name: 'optionValues1', problem: 'valueRequired' }])
  expect(toOptionsInput(options)).toEqual([{ name: 'Colour', previousName: 'Color' }, { name: 'Fit', value: '' }])
})

it('removes an option only if the others tell the variants apart', () => {
  expect(keepsVariantsDistinct([kept('Color')], variants)).toBe(false)
  expect(keepsVariantsDistinct([kept('Color')], variants.slice(0, 2))).toBe(true)
  expect(keepsVariantsDistinct([], variants.slice(0, 1))).toBe(true)
})

it('filters by option values and by words in the title or SKU', () => {
  expect(titles(filterVariants(variants, 'blue', new Map([['Size', 'M']])))).toEqual(['M / Blue'])
  expect(titles(filterVariants(variants, ' cap/0 ', new Map([['Size', '']])))).toEqual(['S / Red'])
})
