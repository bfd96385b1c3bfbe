// Read by the build (scripts/firstData.js), and not part of the app.
import { formatDocument, stringifyDocument } from '@urql/core'
import type { TypedDocumentNode } from '@urql/core'
import { CategoriesQuery, CategoryCoversQuery, CategoryQuery, ProductQuery, ProductsQuery } from '@/catalog/documents'
import { readListState, toVariables } from '@/catalog/listState'
import { ContentPageQuery } from '@/pages/documents'
import { HomeQuery, SectionsAroundQuery } from '@/sections/documents'
import { ShopQuery, SellingQuery } from '@/shop/documents'
import { SIZES } from '@/ui/imageSizes'
import { MenusQuery } from './shell/documents'

/** The gateway replaces this value with the slug in the URL. */
const slug = '$slug'

/** The gateway preloads the image at the first of these JSON pointers that has one. */
const image = (size: keyof typeof SIZES, ...pointers: string[]) => ({ pointers, sizes: SIZES[size] })

const request = (query: string) => ({ operationName: /query (\w+)/.exec(query)?.[1], query })

/** A query whose result goes into the cache, which needs type names. */
function cached<Data, Variables>(document: TypedDocumentNode<Data, Variables>, variables?: Variables, preload?: ReturnType<typeof image>) {
  return { ...request(stringifyDocument(formatDocument(document as never))), variables, image: preload }
}

const around = (page: string, product: string | null) => cached(SectionsAroundQuery, { page, product })
const categories = cached(CategoriesQuery)
const list = (category: string) => cached(ProductsQuery, toVariables(readListState({}, category)), image('card', '/products/edges/0/node/imageUrl'))

/** Each public route's first queries, and its page unless that is in the main chunk. The variables must equal the page's own. */
export const FIRST_QUERIES = {
  all: { queries: [request(stringifyDocument(ShopQuery)), request(stringifyDocument(SellingQuery)), cached(MenusQuery)] },
  home: { queries: [cached(HomeQuery, {}, image('banner', '/sections/0/imageUrl', '/sections/0/products/0/imageUrl'))] },
  products: { page: 'catalog/ProductListPage.vue', queries: [list(''), categories] },
  category: {
    page: 'catalog/ProductListPage.vue',
    queries: [cached(CategoryQuery, { slug }, image('large', '/categoryBySlug/imageUrl')), list(slug), categories, around('@category', null)],
  },
  categories: { page: 'catalog/CategoriesPage.vue', queries: [cached(CategoryCoversQuery)] },
  product: {
    page: 'catalog/ProductPage.vue',
    queries: [cached(ProductQuery, { slug }, image('large', '/productGroup/variants/0/imageUrl', '/productGroup/images/0')), categories, around('@product', slug)],
  },
  page: { page: 'pages/ContentPage.vue', queries: [cached(ContentPageQuery, { slug })] },
}
