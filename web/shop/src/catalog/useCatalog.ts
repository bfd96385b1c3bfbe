import { useQuery } from '@urql/vue'
import { refDebounced } from '@vueuse/core'
import { computed, toValue } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { useShop } from '@/shop/useShop'
import { CategoriesQuery, HomeQuery, ProductsQuery, SuggestionsQuery } from './documents'
import type { ProductCardFields } from './documents'
import { homeVariables } from './shelves'

export type ProductSummary = ResultOf<typeof ProductCardFields>
export type Category = ResultOf<typeof CategoriesQuery>['categories'][number]
export type Facets = ResultOf<typeof ProductsQuery>['products']['facets']
export type Department = ResultOf<typeof HomeQuery>['categories'][number]

const nodes = (connection: { edges: { node: ProductSummary }[] } | undefined) =>
  connection?.edges.map((edge) => edge.node) ?? []

export function useCategories(pause: MaybeRefOrGetter<boolean> = false) {
  const { data, fetching } = useQuery({ query: CategoriesQuery, pause: computed(() => toValue(pause)) })
  return { categories: computed(() => data.value?.categories ?? []), fetching }
}

export function useHome() {
  const { shop } = useShop()
  const variables = computed(() => homeVariables(shop.value.demo))
  const { data, error, fetching, executeQuery } = useQuery({ query: HomeQuery, variables })
  return {
    departments: computed(() => data.value?.categories ?? []),
    evening: computed(() => nodes(data.value?.evening)),
    morning: computed(() => nodes(data.value?.morning)),
    fresh: computed(() => nodes(data.value?.fresh)),
    /** Sold-out products count too. */
    hasProducts: computed(() => (data.value?.any.edges.length ?? 0) > 0),
    error,
    fetching,
    retry: () => executeQuery({ requestPolicy: 'network-only' }),
  }
}

/** A page of the product list. */
export function useProducts(variables: MaybeRefOrGetter<VariablesOf<typeof ProductsQuery>>) {
  const { data, error, fetching, executeQuery } = useQuery({
    query: ProductsQuery,
    variables: computed(() => toValue(variables)),
    requestPolicy: 'cache-and-network',
  })
  return {
    products: computed(() => nodes(data.value?.products)),
    pageInfo: computed(() => data.value?.products.pageInfo),
    facets: computed(() => data.value?.products.facets),
    total: computed(() => data.value?.products.totalCount),
    isTotalExact: computed(() => data.value?.products.totalCountIsExact ?? true),
    error,
    fetching,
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
