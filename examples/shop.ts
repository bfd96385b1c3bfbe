// A GraphQL client for the whole API. `npm run types` generates the schema's types from gateway/schema.graphql.
import { print } from '@0no-co/graphql.web'
import { initGraphQLTada } from 'gql.tada'
import type { TadaDocumentNode } from 'gql.tada'
import type { introspection } from './graphql-env.d.ts'

/** Parses a document. TypeScript infers the types of its variables and its result. */
export const graphql = initGraphQLTada<{
  introspection: introspection
  scalars: { Date: string; DateTime: string; Decimal: string; ID: string }
}>()

/** Returns a function that sends documents to the shop, optionally with an access token or an API key. */
export function connect(shopUrl: string, bearer?: string) {
  return async <Result, Variables>(document: TadaDocumentNode<Result, Variables>, variables: NoInfer<Variables>) => {
    const response = await fetch(new URL('/graphql', shopUrl), {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', ...(bearer ? { Authorization: `Bearer ${bearer}` } : {}) },
      body: JSON.stringify({ query: print(document), variables }),
      signal: AbortSignal.timeout(10_000),
    })
    const { data, errors } = (await response.json()) as { data: Result; errors?: { message: string }[] }
    if (errors || !response.ok) throw new Error(errors?.[0]?.message ?? `The shop responded with ${response.status}`)
    return data
  }
}
