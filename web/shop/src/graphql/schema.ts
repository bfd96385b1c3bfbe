import { initGraphQLTada } from 'gql.tada'
import type { introspection } from '#introspection'

/** gql.tada for the gateway's schema, whose types `npm run types` generates. Domains use the `graphql` of `tada.ts`. */
export const graphql = initGraphQLTada<{
  introspection: introspection
  scalars: { Date: string; DateTime: string; Decimal: string; ID: string }
}>()
