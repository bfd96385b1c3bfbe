import { computed } from 'vue'
import type { VariablesOf } from '@/graphql/tada'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useList } from '../parts/lists/useList'
import { DiscountQuery, DiscountsQuery } from './documents'

const EVERY_MS = 10_000

export function useDiscounts(variables: () => VariablesOf<typeof DiscountsQuery>) {
  return useList(usePolledQuery({ query: DiscountsQuery, variables }, EVERY_MS), (data) => data.discounts)
}

/** `discount` is undefined while it loads, and null if there is none. */
export function useDiscount(id: () => string) {
  const variables = computed(() => ({ id: id() }))
  const { data, error, isCurrent, refresh } = usePolledQuery({ query: DiscountQuery, variables, requestPolicy: 'network-only' }, EVERY_MS)
  return { discount: computed(() => (isCurrent.value ? data.value?.discount : undefined)), error, refresh }
}
