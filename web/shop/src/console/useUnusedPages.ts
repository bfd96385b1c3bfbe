import { computed } from 'vue'
import { useShop } from '@/shop/useShop'
import { UsedPagesQuery } from './documents'
import { useLacks } from './parts/access/useLacks'
import { usePolledQuery } from './parts/data/usePolledQuery'

const EVERY_MS = 60_000

/** The routes of features that are off and have no records, which the navigation leaves out. */
export function useUnusedPages() {
  const { shop } = useShop()
  const { data, error } = usePolledQuery({ query: UsedPagesQuery, variables: {}, pause: useLacks('ORDERS_READ') }, EVERY_MS)
  const has = (list: keyof NonNullable<typeof data.value>) => Boolean(data.value ? data.value[list].edges.length : error.value)
  return computed<Record<string, boolean>>(() => ({
    'console-imported-orders': !has('importedOrders'),
    'console-withdrawals': !shop.value.withdrawalForm && !has('withdrawals'),
    'console-abandoned-checkouts': !shop.value.reminders.abandonedCheckout && !has('abandonedCheckouts'),
  }))
}
