import { graphql } from '@/graphql/tada'
import { AccountFields } from '../documents'

export const BeginProviderLoginMutation = graphql(`
  mutation BeginProviderLogin($input: BeginProviderLoginInput!) {
    beginProviderLogin(input: $input) {
      url
      attempt
      userErrors { ...UserErrorFields }
    }
  }
`)

export const CompleteProviderLoginMutation = graphql(
  `
    mutation CompleteProviderLogin($input: CompleteProviderLoginInput!) {
      completeProviderLogin(input: $input) {
        user {
          ...AccountFields
        }
        token
        attempt
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [AccountFields],
)
