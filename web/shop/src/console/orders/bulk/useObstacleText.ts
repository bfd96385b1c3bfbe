import { useI18n } from 'vue-i18n'
import { contentsText } from '@/orders/lineName'
import type { BundlePart } from '@/orders/lineName'

/** Says why a bulk action leaves an order out, with the goods that it lacks. */
export function useObstacleText() {
  const { t } = useI18n()
  return (obstacle: string, { stockShortages }: { stockShortages?: readonly BundlePart[] | null }) =>
    obstacle === 'SHORT_OF_STOCK' && stockShortages ? t('consoleOrders.bulk.lacks', { list: contentsText(stockShortages) }) : t(`consoleOrders.bulk.status.${obstacle}`)
}
