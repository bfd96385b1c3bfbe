import { AddressFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'

export const MyAddressesQuery = graphql(
  `
    query MyAddresses {
      myAddresses {
        id
        isDefault
        address {
          ...AddressFields
        }
      }
    }
  `,
  [AddressFields],
)

export const SaveAddressMutation = graphql(`
  mutation SaveAddress($input: SaveAddressInput!) {
    saveAddress(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RemoveAddressMutation = graphql(`
  mutation RemoveAddress($input: RemoveAddressInput!) {
    removeAddress(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
