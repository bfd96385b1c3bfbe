import { AddressFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import { OrderBreakdownFields } from '@/orders/currentFields'

export const ParcelFields = graphql(`
  fragment ConsoleParcelFields on Fulfillment @_unmask {
    id
    number
    createdAt
    cancelledAt
    amountToCollect {
      amount
      currencyCode
    }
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
        paidOut {
          amount
          currencyCode
        }
        offset {
          amount
          currencyCode
        }
        createdAt
        amount {
          amount
          currencyCode
        }
        tax {
          amount
          currencyCode
        }
        shipping {
          amount
          currencyCode
        }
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
        total {
          amount
          currencyCode
        }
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
      balanceDue {
        amount
        currencyCode
      }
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
        metadata: details {
          key
          value
          label
          text
        }
        unitPrice {
          amount
          currencyCode
        }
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

export const RefundPreviewQuery = graphql(`
  query RefundPreview($input: RefundPreviewInput!) {
    refundPreview(input: $input) {
      preview {
        cancelledQuantity
        cancelsOrder
        offset {
          amount
          currencyCode
        }
        amount {
          amount
          currencyCode
        }
        tax {
          amount
          currencyCode
        }
        shipping {
          amount
          currencyCode
        }
        items {
          itemId
          name
          quantity
          amount {
            amount
            currencyCode
          }
        }
      }
      userErrors {
        code
        field
        message
      }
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

export const CreateFulfillmentMutation = graphql(`
  mutation CreateFulfillment($input: CreateFulfillmentInput!) {
    createFulfillment(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const CancelFulfillmentMutation = graphql(`
  mutation CancelFulfillment($input: CancelFulfillmentInput!) {
    cancelFulfillment(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const UpdateFulfillmentTrackingMutation = graphql(`
  mutation UpdateFulfillmentTracking($input: UpdateFulfillmentTrackingInput!) {
    updateFulfillmentTracking(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const RefundOrderItemsMutation = graphql(`
  mutation RefundOrderItems($input: RefundOrderItemsInput!) {
    refundOrderItems(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const CancelOrderItemsMutation = graphql(`
  mutation CancelOrderItems($input: CancelOrderItemsInput!) {
    cancelOrderItems(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const IssueInvoiceMutation = graphql(`
  mutation IssueInvoice($input: IssueInvoiceInput!) {
    issueInvoice(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const AddOrderNoteMutation = graphql(`
  mutation AddOrderNote($input: AddOrderNoteInput!) {
    addOrderNote(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const DeleteOrderNoteMutation = graphql(`
  mutation DeleteOrderNote($input: DeleteOrderNoteInput!) {
    deleteOrderNote(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)
