import { AddressFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import type { ResultOf } from '@/graphql/tada'

export const ImportedOrderRowFields = graphql(`
  fragment ImportedOrderRowFields on ImportedOrder @_unmask {
    id
    number
    placedAt
    customerName
    email
    paymentStatus
    fulfillmentStatus
    isCancelled
    total { ...MoneyFields }
  }
`)

export const ImportedOrdersQuery = graphql(
  `
    query ConsoleImportedOrders($first: Int!, $after: String, $q: String, $customerId: ID) {
      importedOrders(first: $first, after: $after, q: $q, customerId: $customerId) {
        edges {
          node {
            ...ImportedOrderRowFields
          }
        }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [ImportedOrderRowFields],
)

export const ImportedOrderQuery = graphql(
  `
    query ConsoleImportedOrder($id: ID!) {
      importedOrder(id: $id) {
        ...ImportedOrderRowFields
        sourceName
        customerId
        phone
        items {
          name
          sku
          quantity
          lineTotal { ...MoneyFields }
        }
        discountTotal { ...MoneyFields }
        shippingTotal { ...MoneyFields }
        taxTotal { ...MoneyFields }
        refundedTotal { ...MoneyFields }
        taxIncluded
        discountCodes
        shippingMethod
        paymentMethod
        shippingAddress {
          ...AddressFields
        }
        billingAddress {
          ...AddressFields
        }
        note
      }
    }
  `,
  [AddressFields, ImportedOrderRowFields],
)

export const ImportedSalesFields = graphql(`
  fragment ImportedSalesFields on ImportedSales @_unmask {
    month
    orders
    paidOrders
    total { ...MoneyFields }
    refunded { ...MoneyFields }
    net { ...MoneyFields }
  }
`)

export const ImportedSalesQuery = graphql(
  `
    query ImportedSales {
      importedOrderReport {
        totals {
          ...ImportedSalesFields
        }
        months {
          ...ImportedSalesFields
        }
      }
    }
  `,
  [ImportedSalesFields],
)

export type ImportedOrderRow = ResultOf<typeof ImportedOrderRowFields>
export type ImportedSalesRow = ResultOf<typeof ImportedSalesFields>
