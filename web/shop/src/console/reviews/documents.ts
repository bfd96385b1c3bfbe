import { graphql } from '@/graphql/tada'
import { ReviewFields } from '@/reviews/documents'
import { mutation } from '../parts/data/mutation'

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

export const PublishReviewMutation = mutation('publishReview')

export const RejectReviewMutation = mutation('rejectReview')

export const ReplyToReviewMutation = mutation('replyToReview')
