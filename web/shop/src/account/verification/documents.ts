import { graphql } from '@/graphql/tada'

export const VerifyEmailMutation = graphql(`
  mutation VerifyEmail($input: VerifyEmailInput!) {
    verifyEmail(input: $input) {
      user {
        id
        emailVerified
      }
      userErrors { ...UserErrorFields }
    }
  }
`)
