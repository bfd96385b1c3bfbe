import { computed } from 'vue'
import type { VariablesOf } from '@/graphql/tada'
import { usePagedList } from '@/graphql/usePagedList'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { DiscountQuery, DiscountsQuery } from './documents'

const EVERY_MS = 10_000

export function useDiscounts(variables: () => VariablesOf<typeof DiscountsQuery>) {
  const { data, error, fetching, refresh } = usePolledQuery({ query: DiscountsQuery, variables: computed(variables) }, EVERY_MS)
  const { nodes: discounts, next } = usePagedList(() => data.value?.discounts)
  return { discounts, next, error, fetching, refresh }
}

/** `discount` is undefined while it loads, and null if there is none. */
export function useDiscount(id: () => string) {
  const variables = computed(() => ({ id: id() }))
  const { data, error, isCurrent, refresh } = usePolledQuery({ query: DiscountQuery, variables, requestPolicy: 'network-only' }, EVERY_MS)
  return { discount: computed(() => (isCurrent.value ? data.value?.discount : undefined)), error, refresh }
}
