// The GraphQL client. `npm run types` generates graphql-env.d.ts from the shoppers' schema.
import { print } from '@0no-co/graphql.web'
import { initGraphQLTada } from 'gql.tada'
import type { TadaDocumentNode } from 'gql.tada'
import type { introspection } from './graphql-env.d.ts'

/** Parses a document. TypeScript infers the types of its variables and its result. */
export const graphql = initGraphQLTada<{
  introspection: introspection
  scalars: { Date: string; DateTime: string; Decimal: `${number}`; ID: string }
  disableMasking: true
}>()

/** The headers of every request. The access token is kept only here, in memory. */
export const headers: Record<string, string> = { 'Content-Type': 'application/json' }

export async function request<Result, Variables>(document: TadaDocumentNode<Result, Variables>, variables: NoInfer<Variables>) {
  const body = JSON.stringify({ query: print(document), variables })
  const response = await fetch('/graphql', { method: 'POST', headers, body, signal: AbortSignal.timeout(30_000) })
  const { data, errors } = (await response.json()) as { data: Result; errors?: { message: string }[] }
  if (errors || !response.ok) throw new Error(errors?.[0]?.message ?? `The shop responded with ${response.status}`)
  return data
}

type Payload = { userErrors: { field: string[] | null; message: string }[] }

/** The shop refused a mutation. After any other error, the mutation may have succeeded. */
export class Refusal extends Error {}

/** Runs a mutation whose field has the alias `result`. Returns its payload, or throws its `userErrors`. */
export async function mutate<Result extends Payload, Input>(document: TadaDocumentNode<{ result: Result }, { input: Input }>, input: NoInfer<Input>) {
  const { result } = await request(document, { input })
  const messages = result.userErrors.map(({ field, message }) => (field ? `${field.at(-1)}: ${message}` : message))
  if (messages.length > 0) throw new Refusal(messages.join('\n'))
  return result
}
