import { useQuery } from '@urql/vue'
import { refDebounced } from '@vueuse/core'
import { computed, toValue } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { usePagedList } from '@/graphql/usePagedList'
import { CategoriesQuery, CategoryCoversQuery, CategoryQuery, ProductsQuery, SuggestionsQuery } from './documents'
import type { ProductCardFields } from './documents'

export type ProductSummary = ResultOf<typeof ProductCardFields>
export type Category = ResultOf<typeof CategoriesQuery>['categories'][number]
export type Facets = ResultOf<typeof ProductsQuery>['products']['facets']

export function useCategories(pause: MaybeRefOrGetter<boolean> = false) {
  const { data, fetching } = useQuery({ query: CategoriesQuery, pause: computed(() => toValue(pause)) })
  return { categories: computed(() => data.value?.categories ?? []), fetching }
}

/** The top-level categories with their images; undefined until they are loaded. */
export function useTopCategories() {
  const { data, error, executeQuery } = useQuery({ query: CategoryCoversQuery, requestPolicy: 'cache-and-network' })
  return {
    categories: computed(() => data.value?.categories.filter(({ parentId }) => !parentId)),
    error,
    retry: () => executeQuery({ requestPolicy: 'network-only' }),
  }
}

/** A category by its slug: null if there is none, and undefined while it loads or without a slug. */
export function useCategory(slug: () => string) {
  const { data, fetching } = useQuery({
    query: CategoryQuery,
    variables: computed(() => ({ slug: slug() })),
    pause: computed(() => !slug()),
    requestPolicy: 'cache-and-network',
  })
  // The previous category stays in `data` until the next one has arrived.
  return computed(() => {
    const found = data.value?.categoryBySlug
    return found?.slug === slug() || (slug() && !fetching.value) ? found : undefined
  })
}

/** A page of the product list. */
export function useProducts(variables: MaybeRefOrGetter<VariablesOf<typeof ProductsQuery>>, pause: MaybeRefOrGetter<boolean>) {
  const { data, error, fetching, executeQuery } = useQuery({
    query: ProductsQuery,
    variables: computed(() => toValue(variables)),
    pause: computed(() => toValue(pause)),
    requestPolicy: 'cache-and-network',
  })
  const { nodes: products, next } = usePagedList(() => data.value?.products)
  return {
    products,
    next,
    facets: computed(() => data.value?.products.facets),
    total: computed(() => data.value?.products.totalCount),
    isTotalExact: computed(() => data.value?.products.totalCountIsExact ?? true),
    error,
    fetching: computed(() => fetching.value || toValue(pause)),
    retry: () => executeQuery({ requestPolicy: 'network-only' }),
  }
}

/** Shorter texts get no suggestions. */
const SHORTEST_SEARCH = 2
/** Debounces suggestions while typing. */
const TYPING_PAUSE_MS = 150

/** Suggestions for a search text. The last result stays until the next one arrives. */
export function useSuggestions(text: MaybeRefOrGetter<string>) {
  const q = refDebounced(
    computed(() => toValue(text).trim()),
    TYPING_PAUSE_MS,
  )
  const isLongEnough = computed(() => q.value.length >= SHORTEST_SEARCH)
  const { data, fetching } = useQuery({
    query: SuggestionsQuery,
    variables: computed(() => ({ q: q.value })),
    pause: computed(() => !isLongEnough.value),
  })
  return { suggestions: computed(() => (isLongEnough.value ? (data.value?.suggestions ?? []) : [])), fetching }
}
