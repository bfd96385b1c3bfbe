import type { LocationQuery, LocationQueryRaw } from 'vue-router'
import type { VariablesOf } from '@/graphql/tada'
import type { ProductsQuery } from './documents'

const SORTS = ['NEWEST', 'NAME', 'PRICE_ASC', 'PRICE_DESC'] as const
/** `FEATURED` is the order that the merchant gave a category. */
export type Sort = (typeof SORTS)[number] | 'RELEVANCE' | 'FEATURED'

/** The product list's state. It is kept only in the URL, so it survives links, reloads and Back. */
export interface ListState {
  q: string
  /** A slug, from the path. */
  category: string
  min: string
  max: string
  inStock: boolean
  brands: string[]
  tags: string[]
  options: { name: string; value: string }[]
  /** Custom fields, named by their keys. */
  fields: ListState['options']
  sort: Sort
  after: string
}

const PER_PAGE = 24
const PRICE = /^\d{1,9}(\.\d{1,2})?$/
/** An option's values are in the URL as `option.Size=M&option.Size=L`. */
const OPTION = 'option.'
const FIELD = 'field.'
/** The server's limit for a brand, a tag, an option's name and its value, in characters. */
const LONGEST_VALUE = 255

const isValue = (text: string | null | undefined): text is string => !!text?.trim() && [...text].length <= LONGEST_VALUE

export function readListState(query: LocationQuery, category = ''): ListState {
  const text = (key: string) => (typeof query[key] === 'string' ? query[key].trim() : '')
  const price = (key: string) => (PRICE.test(text(key)) ? text(key) : '')
  const values = (key: string) => [...new Set([query[key]].flat().filter(isValue))]
  const names = (prefix: string) => Object.keys(query).flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []))
  const pairs = (prefix: string) => names(prefix).filter(isValue).flatMap((name) => values(prefix + name).map((value) => ({ name, value })))
  const q = text('q')
  const sort = SORTS.find((candidate) => candidate === text('sort').toUpperCase())
  return {
    q,
    category,
    min: price('min'),
    max: price('max'),
    inStock: text('stock') === 'in',
    brands: values('brand'),
    tags: values('tag'),
    options: pairs(OPTION),
    fields: pairs(FIELD),
    sort: sort ?? defaultSort({ q, category }),
    after: text('after'),
  }
}

/** The URL query for a state, without default values. */
export function writeListState(state: ListState): LocationQueryRaw {
  const { q, min, max, inStock, brands, tags, options, fields, sort, after } = state
  const byName = (prefix: string, pairs: typeof options) =>
    Object.fromEntries(pairs.map(({ name }) => [prefix + name, pairs.filter((pair) => pair.name === name).map(({ value }) => value)]))
  const query = {
    q,
    min,
    max,
    stock: inStock ? 'in' : '',
    brand: brands,
    tag: tags,
    ...byName(OPTION, options),
    ...byName(FIELD, fields),
    sort: sort === defaultSort(state) ? '' : sort.toLowerCase(),
    after,
  }
  return Object.fromEntries(Object.entries(query).filter(([, value]) => value.length > 0))
}

export function listLink(state: ListState) {
  const page = state.category ? { name: 'category', params: { slug: state.category } } : { name: 'products' }
  return { ...page, query: writeListState(state) }
}

/** The list in another category, with the same filters, and the same order if the shopper chose it. */
export function inCategory(state: ListState, category: string): ListState {
  return { ...state, category, after: '', sort: state.sort === defaultSort(state) ? defaultSort({ q: state.q, category }) : state.sort }
}

const unlessEmpty = <T>(list: T[]) => (list.length > 0 ? list : null)

export function toVariables(state: ListState): VariablesOf<typeof ProductsQuery> {
  return {
    first: PER_PAGE,
    after: state.after || null,
    sort: state.sort === 'FEATURED' ? null : state.sort,
    filter: {
      q: state.q || null,
      categorySlug: state.category || null,
      minPrice: state.min || null,
      maxPrice: state.max || null,
      inStock: state.inStock || null,
      brands: unlessEmpty(state.brands),
      tags: unlessEmpty(state.tags),
      options: unlessEmpty(state.options),
      fields: unlessEmpty(state.fields.map(({ name, value }) => ({ key: name, value }))),
      grouped: true,
    },
  }
}

export function defaultSort({ q, category }: Pick<ListState, 'q' | 'category'>): Sort {
  if (q) return 'RELEVANCE'
  return category ? 'FEATURED' : 'NEWEST'
}

/** The orders that a list offers. */
export const sortsOf = (state: ListState) => [...new Set([defaultSort(state), ...SORTS])]
