import { describe, expect, it } from 'vitest'
import { inCategory, readListState, toVariables, writeListState } from './listState'

describe('the state of the product list', () => {
  it('round-trips through the URL', () => {
    const query = { q: 'riesling', min: '5', max: '19.90', stock: 'in', sort: 'price_asc', after: 'x' }
    expect(writeListState(readListState(query))).toEqual(query)
  })

  it('keeps several values of a facet, each once, whatever characters they have', () => {
    const state = readListState({ brand: 'A & B', tag: ['new', 'a,b', 'new'], 'option.Size: EU': ['40', '41'] })
    expect(writeListState(state)).toEqual({ brand: ['A & B'], tag: ['new', 'a,b'], 'option.Size: EU': ['40', '41'] })
    expect(toVariables(state).filter).toMatchObject({
      brands: ['A & B'],
      tags: ['new', 'a,b'],
      options: ['40', '41'].map((value) => ({ name: 'Size: EU', value })),
    })
  })

  it('leaves defaults out of the URL', () => {
    expect(writeListState(readListState({}))).toEqual({})
    expect(writeListState(readListState({ q: 'tea', sort: 'relevance' }))).toEqual({ q: 'tea' })
  })

  it('ignores URL values that the server would reject', () => {
    const state = readListState({ min: 'cheap', max: '-1', sort: 'RELEVANCE', stock: 'maybe', q: ['a', 'b'] })
    expect(state).toMatchObject({ min: '', max: '', sort: 'NEWEST', inStock: false, q: '' })
    const facets = readListState({ brand: [' ', null], tag: 'x'.repeat(256), 'option.': 'M', 'option.Size': '' })
    expect(facets).toMatchObject({ brands: [], tags: [], options: [] })
  })

  it('leaves a category’s order to the server, unless the shopper chose one', () => {
    expect(toVariables(inCategory(readListState({}), 'tea'))).toMatchObject({ sort: null, filter: { categorySlug: 'tea' } })
    expect(inCategory(readListState({}, 'tea'), '').sort).toBe('NEWEST')
    expect(writeListState(inCategory(readListState({ sort: 'newest' }, 'tea'), 'wine'))).toEqual({ sort: 'newest' })
  })

  it('sends only the chosen filters', () => {
    const { filter, sort } = toVariables(readListState({ q: 'tea' }))
    expect(sort).toBe('RELEVANCE')
    expect(Object.entries(filter ?? {}).filter(([, value]) => value !== null)).toEqual([['q', 'tea'], ['grouped', true]])
  })
})
