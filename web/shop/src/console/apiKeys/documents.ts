import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const ApiKeyFields = graphql(`
  fragment ApiKeyFields on ApiKey @_unmask {
    id
    name
    prefix
    permissions
    expiresAt
    createdAt
    lastUsedAt
    revokedAt
  }
`)

export const ApiKeysQuery = graphql(
  `
    query ApiKeys($first: Int!, $after: String) {
      apiKeys(first: $first, after: $after) {
        edges {
          node {
            ...ApiKeyFields
          }
        }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [ApiKeyFields],
)

export const ApiKeyNamesQuery = graphql(`
  query ApiKeyNames {
    apiKeys(first: 100) {
      edges {
        node {
          id
          name
        }
      }
    }
  }
`)

export const CreateApiKeyMutation = mutation('createApiKey', 'secret')

export const RevokeApiKeyMutation = mutation('revokeApiKey', 'apiKey { ...ApiKeyFields }', [ApiKeyFields])
