import { graphql } from '@/graphql/tada'
import { ReviewFields } from '@/reviews/documents'

export const ReviewsQuery = graphql(
  `
    query Reviews($status: ReviewStatus, $after: String) {
      reviews(first: 25, status: $status, after: $after) {
        edges { node { ...ReviewFields orderId group { id name slug } } }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [ReviewFields],
)

export const PublishReviewMutation = graphql(`
  mutation PublishReview($input: PublishReviewInput!) {
    publishReview(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RejectReviewMutation = graphql(`
  mutation RejectReview($input: RejectReviewInput!) {
    rejectReview(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ReplyToReviewMutation = graphql(`
  mutation ReplyToReview($input: ReplyToReviewInput!) {
    replyToReview(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
