import { graphql } from '@/graphql/tada'

export const GuestOrdersQuery = graphql(`
  query GuestOrders($after: String) {
    me {
      id
      email
      emailVerified
    }
    guestOrders(first: 12, after: $after) {
      edges {
        node {
          id
          number
          status
          awaitingPayment
          currentTotal { ...MoneyFields }
          createdAt
          token
        }
      }
      pageInfo { ...PageInfoFields }
    }
  }
`)

export const RequestEmailVerificationMutation = graphql(`
  mutation RequestEmailVerification($input: RequestEmailVerificationInput!) {
    requestEmailVerification(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
