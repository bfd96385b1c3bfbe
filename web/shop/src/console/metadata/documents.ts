import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

const ProductMetadataFields = graphql(`
  fragment ProductMetadataFields on Product @_unmask {
    id
    metadata {
      key
      value
    }
    privateMetadata {
      key
      value
    }
  }
`)

const OrderMetadataFields = graphql(`
  fragment OrderMetadataFields on Order @_unmask {
    id
    metadata {
      key
      value
    }
    privateMetadata {
      key
      value
    }
  }
`)

const CustomerMetadataFields = graphql(`
  fragment CustomerMetadataFields on User @_unmask {
    id
    metadata {
      key
      value
    }
    privateMetadata {
      key
      value
    }
  }
`)

export const MetadataQuery = graphql(
  `
    query ConsoleMetadata($id: ID!, $isProduct: Boolean!, $isOrder: Boolean!, $isCustomer: Boolean!, $isRecord: Boolean!) {
      product(id: $id) @include(if: $isProduct) {
        ...ProductMetadataFields
      }
      order(id: $id) @include(if: $isOrder) {
        ...OrderMetadataFields
      }
      customer(id: $id) @include(if: $isRecord) {
        id
        metadata {
          key
          value
        }
        privateMetadata {
          key
          value
        }
      }
      user(id: $id) @include(if: $isCustomer) {
        ...CustomerMetadataFields
      }
    }
  `,
  [ProductMetadataFields, OrderMetadataFields, CustomerMetadataFields],
)

export const UpdateProductMetadataMutation = mutation(
  'updateProductMetadata',
  `
    product {
      ...ProductMetadataFields
    }
  `,
  [ProductMetadataFields],
)

export const UpdateOrderMetadataMutation = mutation('updateOrderMetadata', 'order { ...OrderMetadataFields }', [OrderMetadataFields])

export const UpdateCustomerMetadataMutation = mutation(
  'updateCustomerMetadata',
  `
    user {
      ...CustomerMetadataFields
    }
  `,
  [CustomerMetadataFields],
)
