import { createRequest } from '@urql/core'
import type { SSRData } from '@urql/core'
import { takePreloaded } from '@/graphql/headStart'
import { CategoriesQuery, HomeQuery, ProductQuery, ProductSlugQuery, ProductsQuery } from './documents'

const DOCUMENTS = {
  Home: HomeQuery,
  Products: ProductsQuery,
  Product: ProductQuery,
  ProductSlug: ProductSlugQuery,
  Categories: CategoriesQuery,
}
const isKnown = (name: string): name is keyof typeof DOCUMENTS => name in DOCUMENTS

/** The preloaded responses that have arrived, by the key of the page's own request. */
export function preloadedResults(): SSRData {
  const results = takePreloaded().flatMap(({ request: { operationName, variables }, data }) =>
    isKnown(operationName) ? [{ key: createRequest(DOCUMENTS[operationName], variables as never).key, data }] : [],
  )
  return Object.fromEntries(results.map(({ key, data }) => [key, { data: JSON.stringify(data) }]))
}
