import { MoneyFields, PageInfoFields, UserErrorFields } from './documents'
import { graphql as parse } from './schema'

const SHARED = { MoneyFields, PageInfoFields, UserErrorFields }

type SharedName = keyof typeof SHARED
type FragmentList = NonNullable<Parameters<typeof parse>[1]>

const SHARED_SPREAD = new RegExp(`\\.{3}(${Object.keys(SHARED).join('|')})\\b`, 'g')

function fieldsOf(name: SharedName): string {
  const source = SHARED[name].loc?.source.body ?? ''
  return source.slice(source.indexOf('{') + 1, source.lastIndexOf('}'))
}

/**
 * Typed documents: result types are inferred from the gateway's schema. Documents live in `<domain>/documents.ts`,
 * where a test validates them against that schema.
 *
 * gql.tada knows only the fragments that a document lists, and sends them all. Here the shared fragments are always in
 * scope for the types, and their spreads are replaced by their fields, so that a request carries no unused fragment.
 */
export function graphql<const Text extends string, const Fragments extends FragmentList = []>(
  text: Text,
  fragments?: Fragments,
) {
  const inlined = text.replace(SHARED_SPREAD, (_, name: SharedName) => fieldsOf(name))
  return parse(inlined as Text, fragments as readonly (Fragments[number] | (typeof SHARED)[SharedName])[] | undefined)
}

export { readFragment } from 'gql.tada'
export type { FragmentOf, ResultOf, VariablesOf } from 'gql.tada'
