import { graphql, type ResultOf } from '@/graphql/tada'

export const MyImportedOrdersQuery = graphql(`
  query MyImportedOrders($after: String) {
    myImportedOrders(first: 12, after: $after) {
      edges {
        node {
          id
          number
          placedAt
          paymentStatus
          fulfillmentStatus
          isCancelled
          taxIncluded
          items {
            name
            quantity
            lineTotal {
              amount
              currencyCode
            }
          }
          discountTotal {
            amount
            currencyCode
          }
          shippingTotal {
            amount
            currencyCode
          }
          taxTotal {
            amount
            currencyCode
          }
          total {
            amount
            currencyCode
          }
          refundedTotal {
            amount
            currencyCode
          }
          shippingAddress {
            formatted
            countryCode
          }
          billingAddress {
            formatted
            countryCode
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

export type ImportedOrder = ResultOf<typeof MyImportedOrdersQuery>['myImportedOrders']['edges'][number]['node']
