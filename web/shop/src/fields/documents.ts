import { graphql } from '@/graphql/tada'

export const SaveCheckoutFieldsMutation = graphql(`
  mutation SaveCheckoutFields($input: UpdateCartMetadataInput!) {
    updateCartMetadata(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
