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
            lineTotal { ...MoneyFields }
          }
          discountTotal { ...MoneyFields }
          shippingTotal { ...MoneyFields }
          taxTotal { ...MoneyFields }
          total { ...MoneyFields }
          refundedTotal { ...MoneyFields }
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
      pageInfo { ...PageInfoFields }
    }
  }
`)

export type ImportedOrder = ResultOf<typeof MyImportedOrdersQuery>['myImportedOrders']['edges'][number]['node']
