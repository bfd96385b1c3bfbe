import { graphql } from '@/graphql/tada'

export const ReviewFields = graphql(`
  fragment ReviewFields on Review @_unmask { id rating text authorName verified reply createdAt status rejectionReason }
`)

export const ProductReviewsQuery = graphql(
  `
    query ProductReviews($groupId: ID!, $after: String) {
      reviews(groupId: $groupId, status: PUBLISHED, first: 10, after: $after) {
        edges { node { ...ReviewFields } }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [ReviewFields],
)

export const ReviewableProductsQuery = graphql(
  `
    query ReviewableProducts($orderId: ID!, $token: String) {
      reviewableProducts(orderId: $orderId, token: $token) { productId name review { ...ReviewFields } }
    }
  `,
  [ReviewFields],
)

export const CreateReviewMutation = graphql(`
  mutation CreateReview($input: CreateReviewInput!) {
    createReview(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
