import { computed, toValue } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import { useSession } from '@/account/useSession'
import { useCustomers } from '../customers/useCustomers'
import { useImportedOrders } from '../importedOrders/useImportedOrders'
import { useLacks } from '../parts/access/useLacks'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { filterOf } from '../products/productFilter'
import { FindQuery, FoundDiscountsQuery, FoundProductsQuery } from './documents'

const NOTHING = { search: { users: [], orders: [], deadLetters: { items: [] }, unsentEvents: [], truncated: [], unreachable: [] }, customer: null }

/** Searches everything by text, id or email prefix. Sends no query for an empty text. */
export function useFind(text: MaybeRefOrGetter<string>) {
  const lacksCustomers = useLacks('CUSTOMERS_READ')
  // A query of its own, because its failure would void the other results.
  const byName = useCustomers(() => ({ first: 10, q: toValue(text) }), () => lacksCustomers.value || toValue(text) === '')
  const imported = useImportedOrders(() => (toValue(text) ? { first: 10, q: toValue(text) } : null))
  const lacksCatalogue = useLacks('CATALOGUE_READ')
  const skipsProducts = computed(() => lacksCatalogue.value || /^$|@|^[\da-f-]{36}$|.{100}/i.test(toValue(text)))
  const variables = () => ({ filter: filterOf({ q: toValue(text), category: '', stock: '', status: '' }) })
  const catalogue = useFreshQuery({ query: FoundProductsQuery, variables, pause: skipsProducts })
  const products = computed(() => (skipsProducts.value ? [] : (catalogue.data.value?.products.edges.map(({ node }) => node) ?? [])))
  const { can } = useSession()
  const skipsDiscounts = computed(() => !can('DISCOUNTS_READ') || /^$|.{101}/.test(toValue(text)))
  const offers = useFreshQuery({ query: FoundDiscountsQuery, variables: () => ({ search: toValue(text) }), pause: skipsDiscounts })
  const discounts = computed(() => (skipsDiscounts.value ? [] : (offers.data.value?.discounts.edges.map(({ node }) => node) ?? [])))
  const isLoading = computed(() => byName.fetching || imported.fetching.value || catalogue.fetching.value || offers.fetching.value)
  const maySearch = computed(() => can('ORDERS_READ') || can('CUSTOMERS_READ') || can('SYSTEM_READ'))
  const { data, error, fetching, refresh } = useFreshQuery({
    query: FindQuery,
    variables: computed(() => ({ text: toValue(text), id: toValue(text), withCustomers: !lacksCustomers.value })),
    pause: computed(() => !maySearch.value || toValue(text) === ''),
  })
  const found = computed(() => {
    const result = maySearch.value || toValue(text) === '' ? data.value : NOTHING
    if (!result?.search || isLoading.value) return undefined
    const { search, customer } = result
    const customers = customer ? [customer] : byName.rows
    const users = search.users.filter(({ id, isGuest }) => !isGuest && !customers.some(({ accountId }) => accountId === id))
    return { ...search, customers, users, hasMore: search.truncated.length > 0 || byName.next !== null }
  })
  return {
    found,
    imported,
    products,
    productsError: catalogue.error,
    discounts,
    discountsError: offers.error,
    total: computed(() => {
      if (!found.value) return 0
      const { customers, orders, users, deadLetters, unsentEvents } = found.value
      return products.value.length + discounts.value.length + customers.length + orders.length + imported.orders.value.length + users.length + deadLetters.items.length + unsentEvents.length
    }),
    error: computed(() => error.value ?? byName.error),
    fetching: computed(() => fetching.value || isLoading.value),
    retry: () => Promise.all([refresh(), byName.error && byName.refresh(), catalogue.error.value && catalogue.refresh(), offers.error.value && offers.refresh()]),
  }
}
