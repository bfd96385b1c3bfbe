import type { VariablesOf } from '@/graphql/tada'
import { useShop } from '@/shop/useShop'
import { batchesOf } from '../orders/bulk/batches'
import { pagesOf } from '../parts/data/useLongRead'
import { useReading } from '../parts/data/useReading'
import { useExport } from '../parts/files/useExport'
import { CSV_COLUMNS, csvRow } from './customerCsv'
import { CustomersByIdsQuery, CustomersQuery } from './documents'
import type { Customer } from './useCustomers'

export type CustomerFilter = Omit<VariablesOf<typeof CustomersQuery>, 'first' | 'after'>

/** The largest page of the matching customers. */
export const pageOf = async (read: ReturnType<typeof useReading>, filter: CustomerFilter, after: string | null) =>
  (await read(CustomersQuery, { ...filter, first: 100, after })).customers

/** Exports the matching or the selected customers, newest first. */
export function useCustomerExport() {
  const { shop } = useShop()
  const read = useReading()
  const job = useExport('customers.csv', CSV_COLUMNS, (customer: Customer, region) => [csvRow(customer, shop.value.currency, region)])

  async function* selected(all: readonly string[]) {
    for (const ids of batchesOf([...all].sort().reverse())) yield (await read(CustomersByIdsQuery, { ids })).customersByIds
  }
  return {
    job,
    exportAll: (filter: CustomerFilter) => job.start(pagesOf((after) => pageOf(read, filter, after))),
    exportSelected: (ids: readonly string[]) => job.start(selected(ids)),
  }
}
