import { computed } from 'vue'
import { graphql } from '@/graphql/tada'
import { useShop } from '@/shop/useShop'
import { useLacks } from './parts/access/useLacks'
import { usePolledQuery } from './parts/data/usePolledQuery'

const EVERY_MS = 60_000

const UsedPagesQuery = graphql(`
  query UsedPages {
    importedOrders(first: 1) { edges { cursor } }
    withdrawals(first: 1) { edges { cursor } }
    abandonedCheckouts(first: 1) { edges { cursor } }
  }
`)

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
