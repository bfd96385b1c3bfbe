import type { AnyVariables, TypedDocumentNode } from '@urql/core'
import { useClientHandle } from '@urql/vue'

/**
 * Runs a query past the cache, for exports and comparisons. A partial response throws, because missing data would look
 * like empty cells in a file.
 */
export function useReading() {
  const { client } = useClientHandle()
  return async <Data, Variables extends AnyVariables>(query: TypedDocumentNode<Data, Variables>, variables: Variables) => {
    const { data, error } = await client.query(query, variables, { requestPolicy: 'network-only' }).toPromise()
    if (error || !data) throw error ?? new Error('there was no response')
    return data
  }
}
