import { graphql } from '@/graphql/tada'

export const RequestReturnMutation = graphql(`
  mutation RequestReturn($input: RequestReturnInput!) {
    requestReturn(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ReturnInstructionsQuery = graphql(`
  query ReturnInstructions {
    shop {
      id
      returns {
        instructions
      }
    }
  }
`)
