import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { PostsQuery } from '@/blog/documents'
import { PageTableQuery } from '../pages/documents'
import { ExamplesQuery, ProductMatchesQuery } from './documents'

/** The content pages, with the drafts for those who may see them. */
export function useContentPages() {
  const { data } = useQuery({ query: PageTableQuery, variables: {}, requestPolicy: 'cache-and-network' })
  return computed(() => data.value?.pages)
}

/** The keys of the layouts that all product pages and all category pages share. */
export const SHARED_PAGES = new Map<string, 'product' | 'category'>([['@product', 'product'], ['@category', 'category']])

/** A product or category of the shop to show a shared layout on: if possible a published product with an image, and its category. */
export function useExample(page: () => string) {
  const type = computed(() => SHARED_PAGES.get(page()))
  const { data } = useQuery({ query: ExamplesQuery, variables: {}, pause: computed(() => !type.value) })
  return computed(() => {
    const products = data.value?.products.edges.map(({ node }) => node) ?? []
    const product = products.find(({ draft, imageUrl }) => !draft && imageUrl) ?? products[0]
    const slug = (type.value === 'product' ? product?.group : (product?.category ?? data.value?.categories[0]))?.slug
    return type.value && slug ? { type: type.value, slug } : undefined
  })
}

/** The names of the blogs with recent posts. */
export function useBlogs() {
  const { data } = useQuery({ query: PostsQuery, variables: { first: 100 }, requestPolicy: 'cache-and-network' })
  return computed(() => [...new Set(data.value?.posts.edges.map(({ node }) => node.blog))])
}

/** The products that match a search. Each `id` is that of a variant. */
export function useProductMatches(search: () => string) {
  const pause = computed(() => search().length < 2)
  const { data, error, fetching } = useQuery({ query: ProductMatchesQuery, variables: computed(() => ({ q: search() })), pause, requestPolicy: 'network-only' })
  const found = computed(() => (pause.value ? [] : (data.value?.suggestions ?? [])))
  return { products: computed(() => found.value.flatMap(({ id, imageUrl, group }) => (group ? [{ ...group, id, imageUrl }] : []))), error, fetching }
}
