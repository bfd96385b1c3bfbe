import { expect, it } from 'vitest'
import { setShop } from '@/shop/useShop'
import { compareValues, facetsOf } from './facets'
import { readListState, toVariables, writeListState } from './listState'

const state = readListState({ 'option.Size': 'M', 'option.Colour': 'Red' })
const counts = { brands: [], fields: [], tags: [{ value: 'new', label: 'new', count: 2 }], options: [{ name: 'Size', label: 'Taille', values: [{ value: 'L', label: 'Grand', count: 3 }] }] }

it('lists chosen values that the server did not count, and no empty facet', () => {
  expect(facetsOf(state, counts).map(({ key, values }) => [key, values.map(({ value }) => value)])).toEqual([
    ['option.Size', ['L', 'M']],
    ['option.Colour', ['Red']],
    ['tag', ['new']],
  ])
})

it('checks and clears one value and keeps the other options', () => {
  const [size] = facetsOf(state, counts)
  const after = (value: string) => writeListState({ ...state, ...size?.toggle(value) })
  expect(after('L')).toEqual({ 'option.Size': ['M', 'L'], 'option.Colour': ['Red'] })
  expect(after('M')).toEqual({ 'option.Colour': ['Red'] })
})

it('keeps a custom field apart from an option of the same name', () => {
  const field = facetsOf(state, { ...counts, fields: counts.options.map((one) => ({ ...one, type: 'TEXT' })) }).find(({ key }) => key === 'field.Size')
  const { filter } = toVariables({ ...state, ...field?.toggle('L') })
  expect(filter).toMatchObject({ options: state.options, fields: [{ key: 'Size', value: 'L' }] })
  expect(writeListState(readListState({ 'field.custom.size': 'L' }))).toEqual({ 'field.custom.size': ['L'] })
})

it('leaves out a facet that cannot narrow the list, unless it is active', () => {
  const keys = (query: Record<string, string>) => facetsOf(readListState(query), counts, 3).map(({ key }) => key)
  expect(keys({})).toEqual(['tag'])
  expect(keys({ 'option.Size': 'L' })).toEqual(['option.Size', 'tag'])
})

it('leaves out a tag that every result has', () => {
  const tags = [{ value: 'bike', label: '', count: 11 }, { value: 'red', label: '', count: 4 }]
  expect(facetsOf(readListState({}), { ...counts, options: [], tags }, 11)[0]?.values.map(({ value }) => value)).toEqual(['red'])
})

it('sorts sizes and numbers as people do', () => {
  expect(['XL', '10 cm', 'Small', '9 cm', 'M'].sort(compareValues)).toEqual(['Small', 'M', 'XL', '9 cm', '10 cm'])
})

it('offers only the filters and tags that the merchant chose, however rare', () => {
  setShop({ filters: { limitTags: true, tags: ['T1', 'rare'], hidden: ['option.Size'] } })
  const tags = Array.from({ length: 50 }, (_, index) => ({ value: `t${index}`, label: '', count: 2 }))
  const offered = facetsOf(readListState({}), { ...counts, tags })
  setShop({})
  expect(offered.map(({ values }) => values.map(({ value }) => value))).toEqual([['t1', 'rare']])
})
