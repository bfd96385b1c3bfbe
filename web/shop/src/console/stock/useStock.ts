import { computed } from 'vue'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { pagesOf, useLongRead } from '../parts/data/useLongRead'
import { useReading } from '../parts/data/useReading'
import { save } from '../parts/files/download'
import { useList } from '../parts/lists/useList'
import { IncomingStockQuery, StockExportQuery, StockListQuery, StockMovementsQuery, VariantStockQuery } from './documents'
import type { IncomingFields } from './documents'

export type Incoming = ResultOf<typeof IncomingFields>

// Stock is not polled: a figure must not change between being seen and being counted.

export function useStockList(variables: () => VariablesOf<typeof StockListQuery>, pause?: () => boolean) {
  return useList(useFreshQuery({ query: StockListQuery, variables, pause }), (data) => data.products)
}

export function useVariantStock(id: () => string) {
  const { data, ...query } = useFreshQuery({ query: VariantStockQuery, variables: () => ({ id: id() }) })
  return { ...query, variant: computed(() => data.value?.product) }
}

export function useMovements(variables: () => VariablesOf<typeof StockMovementsQuery>) {
  return useList(useFreshQuery({ query: StockMovementsQuery, variables }), (data) => data.product?.stockMovements)
}

export function useIncoming(variables: () => VariablesOf<typeof IncomingStockQuery>) {
  return useList(useFreshQuery({ query: IncomingStockQuery, variables }), (data) => data.incomingStock)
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
