import type { ResultOf } from '@/graphql/tada'
import type { PublicQuery } from '@/graphql/headStart'
import { FIRST_QUERIES } from '@/graphql/generated/firstQueries'
import type { Shop } from '@/shop/load'
import type { HomeQuery, ProductQuery, ProductsQuery } from './documents'
import { readListState, toVariables } from './listState'
import { chosenVariant, isId } from './productLink'
import { FIRST_ROW } from './screen'
import { heroProducts, homeVariables } from './shelves'

/** A page's first query, and the images of its response that are visible first. */
export interface PreloadedQuery extends PublicQuery {
  operationName: keyof typeof FIRST_QUERIES
  pictures: (data: unknown) => string[]
}

type Picture = { imageUrl: string | null }

/** The first queries of a catalogue page, derived from its URL. A test checks that the page sends the same ones. */
export function preloadedQueries(
  { pathname, search }: Pick<Location, 'pathname' | 'search'>,
  shop?: Pick<Shop, 'demo' | 'home'>,
): PreloadedQuery[] {
  if (pathname === '/') {
    const image = shop?.home.imageUrl
    return [preloadable<ResultOf<typeof HomeQuery>>('Home', homeVariables(shop?.demo ?? false), image ? () => [image] : picturesOfHome)]
  }
  const params = new URLSearchParams(search)
  const categories = preloadable('Categories', undefined, () => [])
  if (pathname === '/products') {
    const valueOf = (key: string) => (params.getAll(key).length > 1 ? params.getAll(key) : params.get(key))
    const state = readListState(Object.fromEntries([...params.keys()].map((key) => [key, valueOf(key)])))
    return [preloadable('Products', toVariables(state), picturesOfList), categories]
  }
  const slug = slugIn(pathname)
  if (!slug) return []
  if (isId(slug)) return [preloadable('ProductSlug', { id: slug }, () => []), categories]
  return [preloadable('Product', { slug }, picturesOfProduct(params.get('variant'))), categories]
}

function slugIn(pathname: string): string | undefined {
  try {
    return decodeURIComponent(/^\/products\/([^/]+)$/.exec(pathname)?.[1] ?? '')
  } catch {
    // Invalid percent-encoding: leave the query to the page.
    return undefined
  }
}

function preloadable<Data>(
  operationName: keyof typeof FIRST_QUERIES,
  variables: object | undefined,
  pictures: (data: Data) => (string | null | undefined)[],
): PreloadedQuery {
  return {
    operationName,
    query: FIRST_QUERIES[operationName],
    variables,
    pictures: (data) => pictures(data as Data).filter((picture) => typeof picture === 'string'),
  }
}

const urls = (products: readonly Picture[]) => products.map(({ imageUrl }) => imageUrl)
const nodes = (list?: { edges: readonly { node: Picture }[] }) => list?.edges.map(({ node }) => node) ?? []

const picturesOfHome = ({ evening, morning, fresh }: ResultOf<typeof HomeQuery>) =>
  urls(heroProducts(nodes(evening), nodes(morning), nodes(fresh)))
const picturesOfList = ({ products }: ResultOf<typeof ProductsQuery>) => urls(nodes(products).slice(0, FIRST_ROW))
const picturesOfProduct =
  (variantId: string | null) =>
  ({ productGroup }: ResultOf<typeof ProductQuery>) => [chosenVariant(productGroup?.variants ?? [], variantId)?.imageUrl]
