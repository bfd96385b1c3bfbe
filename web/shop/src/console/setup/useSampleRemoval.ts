import { CombinedError } from '@urql/core'
import type { OperationResult } from '@urql/core'
import { useClientHandle } from '@urql/vue'
import { ref, shallowRef } from 'vue'
import { Refused, removeSampleOffers } from '@/demo/samples/samples'
import type { AdminApi } from '@/demo/samples/samples'
import type { UserError } from '@/graphql/errors'

function dataOf<Data>({ data, error }: Pick<OperationResult<Data>, 'data' | 'error'>): Data {
  if (error || !data) throw error ?? new CombinedError({})
  return data
}

/** Removes the offers that the demo page may have added. Their discount codes are public. */
export function useSampleRemoval() {
  const { client } = useClientHandle()
  const api: AdminApi = {
    query: async (document, variables) => dataOf(await client.query(document, variables, { requestPolicy: 'network-only' })),
    mutate: async (document, variables) => dataOf(await client.mutation(document, variables)),
  }
  const pending = ref(false)
  const userErrors = shallowRef<readonly UserError[]>([])
  const fault = shallowRef<CombinedError>()

  async function run(): Promise<boolean> {
    pending.value = true
    userErrors.value = []
    fault.value = undefined
    try {
      await removeSampleOffers(api)
      return true
    } catch (error) {
      if (error instanceof Refused) userErrors.value = error.userErrors
      else if (error instanceof CombinedError) fault.value = error
      else throw error
      return false
    } finally {
      pending.value = false
    }
  }

  return { run, pending, userErrors, fault }
}
