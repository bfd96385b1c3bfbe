import { useQuery } from '@urql/vue'
import { computed, ref, watch } from 'vue'
import type { Ref } from 'vue'
import { usePagedList } from '@/graphql/usePagedList'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useList } from '../parts/lists/useList'
import { ListPricesQuery, PriceListsQuery, VariantsToPriceQuery } from './documents'
import type { PriceList } from './priceListForm'

const EVERY_MS = 10_000

/** `lists` is undefined while they load. */
export function usePriceLists() {
  const { data, error, fetching, refresh } = usePolledQuery({ query: PriceListsQuery, variables: {}, requestPolicy: 'network-only' }, EVERY_MS)
  return { lists: computed(() => data.value?.priceLists), error, fetching, refresh }
}

/** A page of a list's fixed prices. `cursors` leads to it, and stays out of the URL because the page is part of a form. */
export function useListPrices(list: () => PriceList | undefined) {
  const cursors = ref<string[]>([])
  const { data, error, fetching, executeQuery } = useQuery({
    query: ListPricesQuery,
    variables: computed(() => ({ id: list()?.id ?? '', after: cursors.value.at(-1) ?? null })),
    pause: !list(),
    requestPolicy: 'network-only',
  })
  const retry = () => void executeQuery()
  watch(() => list()?.updatedAt, retry)
  const { nodes: prices, next } = usePagedList(() => data.value?.listPrices)
  return { prices, next, cursors, error, fetching, retry }
}

export function useVariantSearch(text: Ref<string>) {
  const variables = () => ({ q: text.value })
  const query = useFreshQuery({ query: VariantsToPriceQuery, variables, pause: () => !text.value, requestPolicy: 'network-only' })
  return useList(query, (data) => data.products.edges.map(({ node }) => node))
}
