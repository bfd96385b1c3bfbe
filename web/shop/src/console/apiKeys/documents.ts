import { graphql } from '@/graphql/tada'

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

export const CreateApiKeyMutation = graphql(`
  mutation CreateApiKey($input: CreateApiKeyInput!) {
    createApiKey(input: $input) {
      secret
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RevokeApiKeyMutation = graphql(
  `
    mutation RevokeApiKey($input: RevokeApiKeyInput!) {
      revokeApiKey(input: $input) {
        apiKey {
          ...ApiKeyFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [ApiKeyFields],
)
