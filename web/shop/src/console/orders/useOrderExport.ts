import { useShop } from '@/shop/useShop'
import { pagesOf } from '../parts/data/useLongRead'
import { useReading } from '../parts/data/useReading'
import { useExport } from '../parts/files/useExport'
import { OrderExportQuery } from './bulk/documents'
import { ORDER_COLUMNS, orderRows } from './bulk/orderFile'
import type { ExportedOrder } from './bulk/orderFile'
import type { OrderFilter } from './orderFilter'

export function useOrderExport() {
  const { shop } = useShop()
  const read = useReading()
  const job = useExport('order-items.csv', ORDER_COLUMNS, (order: ExportedOrder, region) => orderRows(order, region, shop.value.timeZone))
  const exportAll = (filter: OrderFilter) => job.start(pagesOf(async (after) => (await read(OrderExportQuery, { ...filter, after })).orders))
  return { job, exportAll }
}
