import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { ReturnInstructionsQuery } from './returnDocuments'

/** The shop's instructions for sending items back, read only once they are needed. */
export function useReturnInstructions(isNeeded: () => boolean) {
  const { data } = useQuery({ query: ReturnInstructionsQuery, pause: computed(() => !isNeeded()) })
  return computed(() => data.value?.shop.returns.instructions)
}
