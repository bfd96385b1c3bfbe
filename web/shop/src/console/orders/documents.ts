import { AddressFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import { OrderBreakdownFields } from '@/orders/currentFields'
import { AfterSaleFields } from '../afterSale/documents'
import { ReturnFields } from '../returns/documents'

export const OrderRowFields = graphql(`
  fragment OrderRowFields on Order @_unmask {
    id
    number
    status
    test
    fulfillmentStatus
    awaitingPayment
    createdAt
    updatedAt
    addressStamp
    failureCode
    requiresShipping
    shippingMethod {
      pickup
    }
    paymentStatus
    tags
    balanceDue {
      amount
      currencyCode
    }
    current {
      total {
        amount
        currencyCode
      }
    }
    customerRecord {
      id
      name
      email
    }
    shippingAddress {
      fullName
    }
  }
`)

export const OrdersQuery = graphql(
  `
    query ConsoleOrders(
      $first: Int!, $after: String, $view: OrderView, $status: OrderStatus, $q: String, $from: DateTime, $to: DateTime,
      $paymentStatus: OrderPaymentStatus, $fulfillmentStatus: FulfillmentStatus, $tag: String, $test: Boolean, $balanceDue: Boolean
    ) {
      orders(
        first: $first, after: $after, view: $view, status: $status, q: $q, from: $from, to: $to,
        paymentStatus: $paymentStatus, fulfillmentStatus: $fulfillmentStatus, tag: $tag, test: $test, balanceDue: $balanceDue
      ) {
        edges {
          node {
            ...OrderRowFields
            items {
              id
              editId
              unshippedQuantity
            }
            edits {
              id
              returnId
            }
            payments {
              id
              flags
              notices
            }
            returns {
              id
              status
              withdrawalId
            }
          }
        }
        pageInfo {
          hasNextPage
          endCursor
        }
      }
    }
  `,
  [OrderRowFields],
)

export const RefundsDueQuery = graphql(`
  query RefundsDue {
    refundsDue {
      id
      orderId
      orderNumber
      createdAt
      refundDue {
        amount
        currencyCode
      }
    }
  }
`)

/** Stuck orders, which need an admin. */
export const StuckQuery = graphql(`
  query StuckSagas($first: Int!, $after: String) {
    sagas(first: $first, after: $after, status: "STUCK") {
      items {
        id
        orderId
        orderNumber
        correlationId
        owed
        asked
        createdAt
        updatedAt
      }
      nextCursor
    }
  }
`)

export const SagaFields = graphql(`
  fragment SagaFields on Saga @_unmask {
    id
    orderId
    correlationId
    status
    owed
    asked
    createdAt
    updatedAt
    expiresAt
    customerEmail
    acts {
      id
      actedAt
      actor
      action
      reason
      outcome
    }
    events @include(if: $withEvents) {
      eventId
      eventType
      service
      aggregateType
      aggregateId
      recordedAt
      published
      publishedAt
      lastError
      causationId
      traceId
      payload
      deliveries {
        service
        queue
        handler
        outcome
        attempts
        handledAt
        delayMs
        lastError
        deadLetterId
      }
    }
  }
`)

export const PaymentFields = graphql(`
  fragment PaymentFields on Payment @_unmask {
    id
    status
    method
    methodName
    methodUsed
    processing
    createdAt
    failureCode
    failureReason
    amount {
      amount
      currencyCode
    }
    captured {
      amount
      currencyCode
    }
    refunded {
      amount
      currencyCode
    }
    manual
    refundDue {
      amount
      currencyCode
    }
    flags
    notices
    providerReason
    rounding {
      amount
      currencyCode
    }
    disputes {
      reference
      status
      reason
      createdAt
      amount {
        amount
        currencyCode
      }
    }
    refunds {
      id
      origin
      stalled
      overpayment
      storeCredit
      status
      reason
      failureReason
      returnedElsewhere
      createdAt
      amount {
        amount
        currencyCode
      }
    }
  }
`)

export const OrderQuery = graphql(
  `
    query ConsoleOrder($id: ID!, $withSaga: Boolean!, $withEvents: Boolean!) {
      order(id: $id) {
        ...OrderRowFields
        ...OrderBreakdownFields
        ...ConsoleAfterSaleFields
        returns {
          ...ConsoleReturnFields
        }
        total {
          amount
          currencyCode
        }
        correlationId
        failureReason
        shippedAt
        deliveredAt
        cancellable
        paymentMethodKind
        paymentMethod
        paymentProcessing
        editable
        edits {
          id
          returnId
          createdAt
          difference {
            amount
            currencyCode
          }
          added {
            itemId
            name
            quantity
          }
          removed {
            itemId
            name
            quantity
          }
        }
        paymentDueAt
        paymentUrl
        paidToStaff
        customerRecord {
          id
          name
          email
          orderCount
        }
        payments {
          ...PaymentFields
        }
        items {
          id
          product {
            id
            sku
            imageUrl
            weightGrams
            options {
              name
              value
            }
          }
          name
          sku
          quantity
          shippedQuantity
          unshippedQuantity
          refundedQuantity
          refundableQuantity
          returnableQuantity
          refundFailedQuantity
          editId
          giftCard
          download
          requiresShipping
          metadata: details {
            key
            value
            label
            text
          }
          privateMetadata {
            key
            value
          }
          unitPrice {
            amount
            currencyCode
          }
        }
        shippingAddress {
          ...AddressFields
        }
        customerNote
        newsletterConsentAt
        downloadConsentAt
        downloads {
          fileId
          name
          url
        }
        billingAddress {
          ...AddressFields
        }
        termsVersion
        reverseCharge
        vatIdCheck {
          vatId
          verified
          checkedAt
          name
          consultationNumber
        }
      }
      orderHistory(orderId: $id) {
        at
        kind
        byStaff
        actor
        text
        amount {
          amount
          currencyCode
        }
        emailId
      }
      saga(id: $id) @include(if: $withSaga) {
        ...SagaFields
      }
    }
  `,
  [OrderRowFields, OrderBreakdownFields, SagaFields, PaymentFields, AddressFields, AfterSaleFields, ReturnFields],
)

export const CancelOrderMutation = graphql(
  `
    mutation ConsoleCancelOrder($input: CancelOrderInput!) {
      cancelOrder(input: $input) {
        order {
          ...OrderRowFields
        }
        userErrors {
          code
          field
          message
        }
      }
    }
  `,
  [OrderRowFields],
)

export const RetrySagaMutation = graphql(`
  mutation RetrySaga($input: RetrySagaInput!) {
    retrySaga(input: $input) {
      saga {
        id
        status
        owed
        asked
      }
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const ShipOrderMutation = graphql(
  `
    mutation ShipOrder($input: ShipOrderInput!) {
      shipOrder(input: $input) {
        order {
          ...OrderRowFields
        }
        userErrors {
          code
          field
          message
        }
      }
    }
  `,
  [OrderRowFields],
)

export const ResendOrderEmailMutation = graphql(`
  mutation ResendOrderEmail($input: ResendOrderEmailInput!) {
    resendOrderEmail(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const DeliverOrderMutation = graphql(
  `
    mutation DeliverOrder($input: DeliverOrderInput!) {
      deliverOrder(input: $input) {
        order {
          ...OrderRowFields
        }
        userErrors {
          code
          field
          message
        }
      }
    }
  `,
  [OrderRowFields],
)
