import { graphql } from '@/graphql/tada'

export const AbandonedCheckoutsQuery = graphql(`
  query AbandonedCheckouts($after: String) {
    abandonedCheckoutSummary {
      sent
      recovered
      recoveredTotals {
        amount
        currencyCode
      }
    }
    abandonedCheckouts(first: 25, after: $after) {
      edges {
        node {
          id
          email
          createdAt
          items
          status
          orderId
          total {
            amount
            currencyCode
          }
          orderTotal {
            amount
            currencyCode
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
