// One query per service, so that an outage hides only its own numbers.
import { graphql } from '@/graphql/tada'

export const OrderTasksQuery = graphql(`
  query OrderTasks($test: Boolean) {
    toShip: orders(first: 100, view: TO_SHIP, test: $test) {
      edges {
        cursor
      }
      pageInfo {
        hasNextPage
      }
    }
    shippingProblems: orders(first: 100, view: SHIPPING_PROBLEMS) { edges { cursor } pageInfo { hasNextPage } }
    unpaid: orders(first: 100, view: UNPAID) { edges { cursor } pageInfo { hasNextPage } }
    openReturnCount
    openWithdrawalCount
  }
`)

export const ReviewTasksQuery = graphql(`
  query ReviewTasks {
    reviews(first: 100, status: PENDING) { edges { cursor } pageInfo { hasNextPage } }
  }
`)

export const PaymentTasksQuery = graphql(`
  query PaymentTasks {
    paymentsToReview {
      id
      orderId
      status
    }
  }
`)
