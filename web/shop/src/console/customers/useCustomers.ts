import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { usePagedList } from '@/graphql/usePagedList'
import { useLacks } from '../parts/access/useLacks'
import { CustomerAccountQuery, CustomerOrdersQuery, CustomerQuery, CustomersQuery } from './documents'
import type { CustomerAccountFields, CustomerFields, CustomerPageFields } from './documents'

export type Customer = ResultOf<typeof CustomerFields>
export type CustomerDetails = ResultOf<typeof CustomerPageFields>
export type Account = ResultOf<typeof CustomerAccountFields>

export function useCustomers(variables: () => VariablesOf<typeof CustomersQuery>, isPaused: () => boolean = () => false) {
  const { data, error, fetching, executeQuery } = useQuery({
    query: CustomersQuery,
    variables: computed(variables),
    pause: computed(isPaused),
    requestPolicy: 'cache-and-network',
  })
  const { nodes: customers, next } = usePagedList(() => data.value?.customers)
  return {
    customers,
    next,
    error,
    fetching,
    retry: () => executeQuery({ requestPolicy: 'network-only' }),
  }
}

/** A customer by the id of the record or of one of its users. Sends no query for an empty id. */
export function useCustomer(id: () => string) {
  const isForbidden = useLacks('CUSTOMERS_READ')
  const { data, error, fetching, executeQuery } = useQuery({
    query: CustomerQuery,
    variables: computed(() => ({ id: id() })),
    pause: computed(() => !id() || isForbidden.value),
    requestPolicy: 'network-only',
  })
  return { customer: computed(() => data.value?.customer ?? null), error, fetching, retry: () => executeQuery() }
}

/** A customer and their account. Staff who have never ordered have only the account. */
export function useCustomerWithAccount(id: () => string) {
  const { customer, error, fetching, retry } = useCustomer(id)
  const userId = computed(() => customer.value?.accountId ?? id())
  const user = useQuery({ query: CustomerAccountQuery, variables: computed(() => ({ id: userId.value })), requestPolicy: 'network-only' })
  return {
    customer,
    account: computed(() => (user.data.value?.user?.id === userId.value ? user.data.value.user : null)),
    error: computed(() => error.value ?? user.error.value),
    fetching: computed(() => fetching.value || user.fetching.value),
    retry: () => Promise.all([retry(), user.executeQuery()]),
  }
}

export function useCustomerOrders(variables: () => VariablesOf<typeof CustomerOrdersQuery>) {
  const { data, error, fetching, executeQuery } = useQuery({
    query: CustomerOrdersQuery,
    variables: computed(variables),
    requestPolicy: 'cache-and-network',
  })
  const { nodes: orders, next } = usePagedList(() => data.value?.orders)
  return {
    orders,
    next,
    error,
    fetching,
    retry: () => executeQuery({ requestPolicy: 'network-only' }),
  }
}
