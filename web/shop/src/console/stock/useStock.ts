import { useQuery } from '@urql/vue'
import type { AnyVariables, TypedDocumentNode } from '@urql/core'
import { computed } from 'vue'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { usePagedList } from '@/graphql/usePagedList'
import { pagesOf, useLongRead } from '../parts/data/useLongRead'
import { useReading } from '../parts/data/useReading'
import { save } from '../parts/files/download'
import { IncomingStockQuery, StockExportQuery, StockListQuery, StockMovementsQuery, VariantStockQuery } from './documents'
import type { IncomingFields } from './documents'

export type Incoming = ResultOf<typeof IncomingFields>

/** Stock is not polled: a figure must not change between being seen and being counted. */
function useStockQuery<Data, Variables extends AnyVariables>(query: TypedDocumentNode<Data, Variables>, variables: () => Variables, pause = () => false) {
  const { data, error, fetching, executeQuery } = useQuery({ query, variables: computed(variables), pause: computed(pause), requestPolicy: 'cache-and-network' })
  return { data, error, fetching, retry: () => executeQuery({ requestPolicy: 'network-only' }) }
}

export function useStockList(variables: () => VariablesOf<typeof StockListQuery>, pause?: () => boolean) {
  const query = useStockQuery(StockListQuery, variables, pause)
  return { ...query, ...usePagedList(() => query.data.value?.products) }
}

export function useVariantStock(id: () => string) {
  const query = useStockQuery(VariantStockQuery, () => ({ id: id() }))
  return { ...query, variant: computed(() => query.data.value?.product) }
}

export function useMovements(variables: () => VariablesOf<typeof StockMovementsQuery>) {
  const query = useStockQuery(StockMovementsQuery, variables)
  return { ...query, ...usePagedList(() => query.data.value?.product?.stockMovements) }
}

export function useIncoming(variables: () => VariablesOf<typeof IncomingStockQuery>) {
  const query = useStockQuery(IncomingStockQuery, variables)
  return { ...query, ...usePagedList(() => query.data.value?.incomingStock) }
}

export function useStockExport() {
  const read = useReading()
  const { collect, ...progress } = useLongRead()

  async function download() {
    const lines = await collect(
      pagesOf(async (after) => {
        const { csv, nextCursor } = (await read(StockExportQuery, { after })).stockExport
        return { edges: csv.split(/(?<=\n)/).map((node) => ({ node })), pageInfo: { hasNextPage: nextCursor !== null, endCursor: nextCursor } }
      }),
    )
    if (lines) save('stock.csv', 'text/csv', lines.join(''))
  }
  return { download, ...progress }
}
