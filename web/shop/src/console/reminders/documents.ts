import { graphql } from '@/graphql/tada'

export const AbandonedCheckoutsQuery = graphql(`
  query AbandonedCheckouts($after: String) {
    abandonedCheckoutSummary {
      sent
      recovered
      recoveredTotals { ...MoneyFields }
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
          total { ...MoneyFields }
          orderTotal { ...MoneyFields }
        }
      }
      pageInfo { ...PageInfoFields }
    }
  }
`)
