import { AddressFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import { OrderBreakdownFields } from '@/orders/currentFields'
import { AfterSaleFields } from '../afterSale/documents'
import { LabelFields } from '../labels/documents'
import { mutation } from '../parts/data/mutation'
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
    customerNote
    shippingMethod {
      name
      pickup
    }
    paymentStatus
    tags
    balanceDue { ...MoneyFields }
    amountHeld { ...MoneyFields }
    current {
      total { ...MoneyFields }
    }
    customerRecord {
      id
      name
      email
    }
    shippingAddress {
      fullName
      countryCode
    }
  }
`)

/** The lengths of the work queues, up to 100. The filters are those of `filterOf`. */
export const OrderQueuesQuery = graphql(`
  query OrderQueues($test: Boolean) {
    TO_SHIP: orders(first: 100, view: TO_SHIP, test: $test) { edges { cursor } pageInfo { hasNextPage } }
    SHIPPING_PROBLEMS: orders(first: 100, view: SHIPPING_PROBLEMS) { edges { cursor } pageInfo { hasNextPage } }
    UNPAID: orders(first: 100, view: UNPAID) { edges { cursor } pageInfo { hasNextPage } }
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
              requiresShipping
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
            stockShortages { name quantity }
            returns {
              id
              status
              withdrawalId
            }
          }
        }
        pageInfo { ...PageInfoFields }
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
      refundDue { ...MoneyFields }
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
    amount { ...MoneyFields }
    captured { ...MoneyFields }
    refunded { ...MoneyFields }
    manual
    refundDue { ...MoneyFields }
    flags
    notices
    providerReason
    rounding { ...MoneyFields }
    hold {
      amount { ...MoneyFields }
      expiresAt
      captureAt
      capturing
    }
    disputes {
      reference
      status
      reason
      createdAt
      amount { ...MoneyFields }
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
      amount { ...MoneyFields }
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
        labels { ...LabelFields }
        stockShortages { name quantity }
        returns {
          ...ConsoleReturnFields
        }
        total { ...MoneyFields }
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
          shipping { ...MoneyFields }
          difference { ...MoneyFields }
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
            shippingWeightGrams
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
          finalSale
          components { name quantity }
          requiresShipping
          metadata: details {
            key
            value
            label: displayLabel
            text
          }
          privateMetadata {
            key
            value
          }
          unitPrice { ...MoneyFields }
        }
        shippingAddress {
          ...AddressFields
        }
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
        amount { ...MoneyFields }
        emailId
      }
      saga(id: $id) @include(if: $withSaga) {
        ...SagaFields
      }
    }
  `,
  [OrderRowFields, OrderBreakdownFields, SagaFields, PaymentFields, AddressFields, AfterSaleFields, ReturnFields, LabelFields],
)

/** Separate from the order, which is polled, and must load while the users service is down. */
export const OrderBuyerQuery = graphql(`
  query OrderBuyer($id: ID!) {
    order(id: $id) {
      id
      customer {
        id
        email
        isGuest
      }
    }
  }
`)

export const DetachOrderMutation = mutation('detachOrder')

export const CancelOrderMutation = graphql(
  `
    mutation ConsoleCancelOrder($input: CancelOrderInput!) {
      cancelOrder(input: $input) {
        order {
          ...OrderRowFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [OrderRowFields],
)

export const RetrySagaMutation = mutation(
  'retrySaga',
  `
    saga {
      id
      status
      owed
      asked
    }
  `,
)

export const ShipOrderMutation = mutation('shipOrder', 'order { ...OrderRowFields }', [OrderRowFields])

export const ResendOrderEmailMutation = mutation('resendOrderEmail')

export const DeliverOrderMutation = mutation('deliverOrder', 'order { ...OrderRowFields }', [OrderRowFields])
