import { graphql } from '@/graphql/tada'

export const CheckoutFieldsQuery = graphql(`
  query CheckoutFields {
    checkoutFields {
      key
      type
      label
      required
      maxLength
      min
      max
      choices
      choiceLabels
    }
  }
`)

export const SaveCheckoutFieldsMutation = graphql(`
  mutation SaveCheckoutFields($input: UpdateCartMetadataInput!) {
    updateCartMetadata(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)
