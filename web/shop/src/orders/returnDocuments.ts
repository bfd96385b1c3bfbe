import { graphql } from '@/graphql/tada'

export const RequestReturnMutation = graphql(`
  mutation RequestReturn($input: RequestReturnInput!) {
    requestReturn(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ExchangeVariantsQuery = graphql(`
  query ExchangeVariants($id: ID!) {
    product(id: $id) {
      id
      group {
        id
        options { name label values valueLabels }
        variants { id name draft inStock options { name value } }
      }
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
