import { graphql } from '@/graphql/tada'

export const BulkVariantFields = graphql(`
  fragment BulkVariantFields on Product @_unmask {
    id
    groupId
    name
    sku
    version
    price: basePrice { ...MoneyFields }
    compareAtPrice: baseCompareAtPrice { ...MoneyFields }
    stockPolicy
    stock {
      committed
      available
      levels { locationId onHand }
    }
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
      pageInfo { ...PageInfoFields }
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
        pageInfo { ...PageInfoFields }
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

export const UpdateBySkuMutation = graphql(`
  mutation UpdateBySku($input: UpdateProductsBySkuInput!) {
    updateProductsBySku(input: $input) {
      results {
        sku
        userErrors { ...UserErrorFields }
      }
      userErrors { ...UserErrorFields }
    }
  }
`)
