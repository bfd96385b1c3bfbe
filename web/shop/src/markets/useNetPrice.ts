import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { NetTierQuery } from './documents'

/** A variant's unit price without tax, at a quantity. */
export function useNetPrice(wanted: { readonly id: string; readonly quantity: number }) {
  const { data } = useQuery({ query: NetTierQuery, variables: computed(() => ({ ...wanted })), requestPolicy: 'cache-and-network' })
  return computed(() => data.value?.product?.netPrice)
}
