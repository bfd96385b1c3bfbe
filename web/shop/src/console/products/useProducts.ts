import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { usePagedList } from '@/graphql/usePagedList'
import { useShop } from '@/shop/useShop'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { useReading } from '../parts/data/useReading'
import { treeOf } from './categoryTree'
import {
  CategoryCountsQuery,
  CategoryTreeQuery,
  CurrenciesQuery,
  ProductFormQuery,
  ProductTableQuery,
  TaxClassesQuery,
  VariantTableQuery,
} from './documents'
import type { VariantRowFields } from './documents'

export type ProductRow = ReturnType<typeof useProductTable>['products']['value'][number]
export type VariantRow = ResultOf<typeof VariantRowFields>

/** `group` is null only if the product was deleted while it was being read. */
const hasGroup = <Row extends { group: object | null }>(row: Row): row is Row & { group: NonNullable<Row['group']> } =>
  row.group !== null

export function useProductTable(variables: () => VariablesOf<typeof ProductTableQuery>) {
  const { data, ...query } = useFreshQuery({ query: ProductTableQuery, variables })
  const { nodes, next } = usePagedList(() => data.value?.products)
  return {
    ...query,
    products: computed(() => nodes.value.filter(hasGroup)),
    total: computed(() => data.value?.products.totalCount ?? null),
    isTotalExact: computed(() => data.value?.products.totalCountIsExact ?? true),
    next,
  }
}

/** Reads a variant and its product past the cache: a form that starts from an old version ends in a conflict. */
export function useProduct(id: () => string) {
  const { data, stale, ...query } = useFreshQuery({ query: ProductFormQuery, variables: () => ({ id: id() }), requestPolicy: 'network-only' })
  return {
    ...query,
    product: computed(() => (data.value?.product && hasGroup(data.value.product) ? data.value.product : null)),
    /** `product` is a cached result, and the response is still pending. */
    isOld: stale,
  }
}

/** Reads a variant again, which also updates every page that shows it. Returns null if that fails. */
export function useProductReload() {
  const read = useReading()
  return async (id: string) => {
    const result = await read(ProductFormQuery, { id }).catch(() => null)
    return result?.product && hasGroup(result.product) ? result.product : null
  }
}

export function useVariants(groupId: () => string) {
  const { data, ...query } = useFreshQuery({ query: VariantTableQuery, variables: () => ({ id: groupId() }) })
  return { ...query, variants: computed(() => data.value?.productGroup?.variants ?? []) }
}

/** All categories in tree order. */
export function useCategoryTree() {
  const { data, ...query } = useFreshQuery({ query: CategoryTreeQuery })
  const categories = computed(() => treeOf(data.value?.categories ?? []))
  const paths = computed(() => new Map(categories.value.map(({ id, path }) => [id, path])))
  return { ...query, categories, pathOf: (id: string) => paths.value.get(id) ?? '' }
}

export function useCategoryCounts() {
  const { data, refresh } = useFreshQuery({ query: CategoryCountsQuery })
  const facets = computed(() => data.value?.products.facets)
  const counts = computed(() => new Map(facets.value?.categories.map(({ category, count }) => [category.id, count])))
  return {
    /** Null while the count is unknown. */
    countOf: (id: string) => counts.value.get(id) ?? (facets.value?.categoriesAreExact ? 0 : null),
    areExact: computed(() => facets.value?.categoriesAreExact ?? true),
    refresh,
  }
}

/** The currencies that a price can be in, and the shop's own. */
export function useCurrencies() {
  const { data } = useQuery({ query: CurrenciesQuery, variables: {} })
  return {
    currencies: computed(() => data.value?.currencies ?? []),
    ownCurrency: computed(() => useShop().shop.value.currency),
  }
}

/** The tax classes to suggest. A new tax rate can add one, so they are always read again. */
export function useTaxClasses() {
  const { data } = useQuery({ query: TaxClassesQuery, variables: {}, requestPolicy: 'cache-and-network' })
  return computed(() => data.value?.taxClasses ?? [])
}
