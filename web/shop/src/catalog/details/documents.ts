import { graphql } from '@/graphql/tada'
import { ProductCardFields } from '../documents'

/** The fields that are too large to load for every variant. */
export const VariantDetailsQuery = graphql(
  `
    query VariantDetails($id: ID!) {
      product(id: $id) {
        id
        groupId
        description
        tags
        tagLabels
        fields {
          key
          label
          type
          text
          html
        }
        components {
          productId
          name
          quantity
          product { id draft unlisted }
        }
        priceTiers {
          minQuantity
          price { ...MoneyFields }
        }
        group {
          id
          manufacturer
          safetyInformation
        }
        related(first: 4) {
          ...ProductCardFields
        }
      }
    }
  `,
  [ProductCardFields],
)

export const LinkedPageQuery = graphql(`
  query LinkedPage($slug: String!) {
    page(slug: $slug) {
      html
    }
  }
`)
