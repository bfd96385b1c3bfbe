import { AddressFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import { OrderBreakdownFields } from '@/orders/currentFields'
import { mutation } from '../parts/data/mutation'

export const ParcelFields = graphql(`
  fragment ConsoleParcelFields on Fulfillment @_unmask {
    id
    number
    createdAt
    cancelledAt
    locationId
    deliveryStatus
    amountToCollect { ...MoneyFields }
    items {
      itemId
      name
      quantity
    }
    tracking {
      carrier
      number
      url
    }
  }
`)

export const AfterSaleFields = graphql(
  `
    fragment ConsoleAfterSaleFields on Order @_unmask {
      fulfillments {
        ...ConsoleParcelFields
      }
      refunds {
        id
        status
        byItem
        reason
        failureReason
        returnId
        exchange
        storeCredit
        paidOut { ...MoneyFields }
        offset { ...MoneyFields }
        createdAt
        amount { ...MoneyFields }
        tax { ...MoneyFields }
        shipping { ...MoneyFields }
        items {
          itemId
          name
          quantity
        }
      }
      invoices {
        id
        kind
        number
        issuedOn
        refundId
        correctsNumber
        pdfUrl
        xmlUrl
        total { ...MoneyFields }
      }
      notes {
        id
        text
        createdAt
      }
    }
  `,
  [ParcelFields],
)

/** A parcel's contents, address and prices. */
export const PackingSlipFields = graphql(
  `
    fragment PackingSlipFields on Order @_unmask {
      id
      number
      status
      fulfillmentStatus
      test
      createdAt
      addressStamp
      customerNote
      fields {
        key
        label
        type
        text
      }
      paymentMethod
      balanceDue { ...MoneyFields }
      metadata {
        key
        value
      }
      fulfillments {
        ...ConsoleParcelFields
      }
      items {
        id
        name
        sku
        unshippedQuantity
        requiresShipping
        components { productId name sku quantity }
        metadata: details {
          key
          value
          label: displayLabel
          text
        }
        unitPrice { ...MoneyFields }
        product {
          id
          sku
        }
      }
      ...OrderBreakdownFields
      shippingAddress {
        ...AddressFields
      }
    }
  `,
  [OrderBreakdownFields, AddressFields, ParcelFields],
)

export const PackingSlipQuery = graphql(
  `
    query PackingSlip($id: ID!) {
      order(id: $id) {
        ...PackingSlipFields
      }
    }
  `,
  [PackingSlipFields],
)

export const ShelfFields = graphql(`
  fragment ShelfFields on Product @_unmask {
    id
    name
    stockPolicy
    stock @include(if: $withStock) {
      levels { locationId onHand }
    }
  }
`)

export const ParcelStockQuery = graphql(
  `
    query ParcelStock($ids: [ID!]!, $withStock: Boolean!) {
      ordersByIds(ids: $ids) {
        id
        shippingMethod { methodId }
        items {
          id
          unshippedQuantity
          product { ...ShelfFields }
          components {
            quantity
            product { ...ShelfFields }
          }
        }
      }
      shippingMethods { id locationId }
    }
  `,
  [ShelfFields],
)

export const RefundPreviewQuery = graphql(`
  query RefundPreview($input: RefundPreviewInput!) {
    refundPreview(input: $input) {
      preview {
        cancelledQuantity
        cancelsOrder
        offset { ...MoneyFields }
        amount { ...MoneyFields }
        tax { ...MoneyFields }
        shipping { ...MoneyFields }
        items {
          itemId
          name
          quantity
          amount { ...MoneyFields }
        }
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const InvoicingQuery = graphql(`
  query ConsoleInvoicing {
    shop {
      invoices {
        active
        timing
      }
    }
  }
`)

export const CreateFulfillmentMutation = mutation('createFulfillment')

export const CancelFulfillmentMutation = mutation('cancelFulfillment')

export const UpdateFulfillmentTrackingMutation = mutation('updateFulfillmentTracking')

export const RefundOrderItemsMutation = mutation('refundOrderItems')

export const CancelOrderItemsMutation = mutation('cancelOrderItems')

export const IssueInvoiceMutation = mutation('issueInvoice')

export const AddOrderNoteMutation = mutation('addOrderNote')

export const DeleteOrderNoteMutation = mutation('deleteOrderNote')
