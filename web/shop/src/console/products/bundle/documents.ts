import { graphql } from '@/graphql/tada'
import { DraftProductFields } from '../../drafts/documents'
import { mutation } from '../../parts/data/mutation'

export const ComponentFields = graphql(
  `
    fragment ComponentFields on Product @_unmask {
      ...DraftProductFields
      taxClass
      requiresShipping
      shippingWeightGrams
    }
  `,
  [DraftProductFields],
)

export const BundleQuery = graphql(
  `
    query Bundle($id: ID!) {
      product(id: $id) {
        id
        stock {
          committed
          levels { locationId onHand }
        }
        components {
          productId
          quantity
          product { ...ComponentFields }
        }
      }
    }
  `,
  [ComponentFields],
)

export const ComponentSearchQuery = graphql(
  `
    query ComponentSearch($q: String!) {
      products(first: 30, filter: { q: $q, includeDrafts: true }) {
        edges {
          node {
            ...ComponentFields
            download
            components { productId }
          }
        }
      }
    }
  `,
  [ComponentFields],
)

export const SetBundleMutation = mutation('setBundle')
