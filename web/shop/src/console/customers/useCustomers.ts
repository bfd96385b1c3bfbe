import { computed } from 'vue'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { useLacks } from '../parts/access/useLacks'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { useList } from '../parts/lists/useList'
import { CustomerAccountQuery, CustomerQuery, CustomersQuery } from './documents'
import type { CustomerAccountFields, CustomerFields, CustomerPageFields } from './documents'

export type Customer = ResultOf<typeof CustomerFields>
export type CustomerDetails = ResultOf<typeof CustomerPageFields>
export type Account = ResultOf<typeof CustomerAccountFields>

export function useCustomers(variables: () => VariablesOf<typeof CustomersQuery>, pause?: () => boolean) {
  return useList(useFreshQuery({ query: CustomersQuery, variables, pause }), (data) => data.customers)
}

/** A customer by the id of the record or of one of its users. Sends no query for an empty id. */
export function useCustomer(id: () => string) {
  const isForbidden = useLacks('CUSTOMERS_READ')
  const pause = () => !id() || isForbidden.value
  const { data, ...query } = useFreshQuery({ query: CustomerQuery, variables: () => ({ id: id() }), pause, requestPolicy: 'network-only' })
  return { ...query, customer: computed(() => data.value?.customer ?? null) }
}

/** A customer and their account. Staff who have never ordered have only the account. */
export function useCustomerWithAccount(id: () => string) {
  const { customer, error, fetching, refresh } = useCustomer(id)
  const userId = computed(() => customer.value?.accountId ?? id())
  const user = useFreshQuery({ query: CustomerAccountQuery, variables: computed(() => ({ id: userId.value })), requestPolicy: 'network-only' })
  return {
    customer,
    account: computed(() => (user.data.value?.user?.id === userId.value ? user.data.value.user : null)),
    error: computed(() => error.value ?? user.error.value),
    fetching: computed(() => fetching.value || user.fetching.value),
    refresh: () => Promise.all([refresh(), user.refresh()]),
  }
}
