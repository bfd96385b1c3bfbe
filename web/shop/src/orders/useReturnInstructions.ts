import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { useShop } from '@/shop/useShop'
import { ReturnInstructionsQuery } from './returnDocuments'

/** The shop's instructions for sending items back, or else the seller's address. They are read only once they are needed. */
export function useReturnInstructions(isNeeded: () => boolean) {
  const { data } = useQuery({ query: ReturnInstructionsQuery, pause: computed(() => !isNeeded()) })
  const { shop } = useShop()
  return computed(() => data.value && (data.value.shop.returns.instructions || shop.value.seller.formatted?.join('\n')))
}
