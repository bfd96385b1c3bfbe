import { graphql } from '@/graphql/tada'

export const BulkVariantFields = graphql(`
  fragment BulkVariantFields on Product @_unmask {
    id
    groupId
    name
    sku
    version
    price: basePrice {
      amount
      currencyCode
    }
    compareAtPrice: baseCompareAtPrice {
      amount
      currencyCode
    }
    stockQuantity
    backorderedQuantity
    stockPolicy
  }
`)

export const MatchingGroupsQuery = graphql(`
  query MatchingGroups($filter: ProductFilter, $after: String) {
    products(first: 100, after: $after, filter: $filter, sort: NAME) {
      edges {
        node {
          id
          group {
            id
            variantCount
          }
        }
      }
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`)

export const MatchingVariantsQuery = graphql(
  `
    query MatchingVariants($filter: ProductFilter, $after: String) {
      products(first: 100, after: $after, filter: $filter, sort: NAME) {
        edges {
          node {
            ...BulkVariantFields
          }
        }
        pageInfo {
          hasNextPage
          endCursor
        }
      }
    }
  `,
  [BulkVariantFields],
)

export const GroupVariantsQuery = graphql(
  `
    query GroupVariants($id: ID!) {
      productGroup(id: $id) {
        id
        variants {
          ...BulkVariantFields
        }
      }
    }
  `,
  [BulkVariantFields],
)

export const VariantsBySkuQuery = graphql(
  `
    query VariantsBySku($skus: [String!]!) {
      productsBySku(skus: $skus) {
        ...BulkVariantFields
      }
    }
  `,
  [BulkVariantFields],
)

export const UpdateBySkuMutation = graphql(`
  mutation UpdateBySku($input: UpdateProductsBySkuInput!) {
    updateProductsBySku(input: $input) {
      results {
        sku
        userErrors {
          code
          field
          message
        }
      }
      userErrors {
        code
        field
        message
      }
    }
  }
`)
