import { AddressFields, ChosenShippingFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import {
  OrderEditsFields,
  OrderGiftCardsFields,
  OrderInvoicesFields,
  OrderRefundFields,
  OrderReturnsFields,
  OrderUnitFields,
  ParcelFields,
} from './afterSaleFields'
import { CurrentGoodsFields, CurrentOrderFields, OrderBreakdownFields } from './currentFields'

const OrderPaymentsFields = graphql(`
  fragment OrderPaymentsFields on Payment @_unmask {
    id
    status
    method
    methodName
    methodUsed
    processing
    amount { ...MoneyFields }
    captured { ...MoneyFields }
    hold { amount { ...MoneyFields } }
    refunds {
      id
      status
      overpayment
      storeCredit
      createdAt
      amount { ...MoneyFields }
    }
  }
`)

/** The fields that change during the saga. The subscription resends them after every change. */
export const OrderProgressFields = graphql(
  `
    fragment OrderProgressFields on Order @_unmask {
      id
      status
      cancellable
      paymentMethod
      paymentMethodKind
      paymentProcessing
      balanceDue { ...MoneyFields }
      amountHeld { ...MoneyFields }
      awaitingPayment
      paymentDueAt
      bankTransfer {
        instructions
        reference
        dueAt
        amount { ...MoneyFields }
      }
      failureCode
      failureReason
      updatedAt
      shippedAt
      deliveredAt
      timeline {
        event
        at
        service
        detail
      }
      payments {
        ...OrderPaymentsFields
      }
    }
  `,
  [OrderPaymentsFields],
)

export const OrderItemFields = graphql(`
  fragment OrderItemFields on OrderItem @_unmask {
    id
    name
    quantity
    editId
    unitPrice { ...MoneyFields }
    compareAtPrice { ...MoneyFields }
    product {
      id
      imageUrl
      quantityRule {
        min
        max
        step
      }
    }
  }
`)

export const OrderQuery = graphql(
  `
    query Order($id: ID!) {
      order(id: $id) {
        ...OrderProgressFields
        number
        createdAt
        customerNote
        fields {
          key
          label
          type
          text
        }
        items {
          ...OrderItemFields
          ...OrderUnitFields
          metadata: details {
            key
            value
            label: displayLabel
            text
          }
        }
        fulfillmentStatus
        fulfillments {
          ...ParcelFields
        }
        refunds {
          ...OrderRefundFields
        }
        returns {
          ...OrderReturnsFields
        }
        returnableUntil
        downloadConsentAt
        downloads {
          fileId
          itemId
          name
          sizeBytes
          url
        }
        edits {
          ...OrderEditsFields
        }
        giftCards {
          ...OrderGiftCardsFields
        }
        invoices {
          ...OrderInvoicesFields
        }
        ...OrderBreakdownFields
        vatIdCheck {
          vatId
        }
        shippingAddress {
          ...AddressFields
        }
        billingAddress {
          ...AddressFields
        }
        termsVersion
      }
    }
  `,
  [
    OrderProgressFields,
    OrderItemFields,
    OrderBreakdownFields,
    AddressFields,
    OrderUnitFields,
    ParcelFields,
    OrderRefundFields,
    OrderReturnsFields,
    OrderInvoicesFields,
    OrderEditsFields,
    OrderGiftCardsFields,
  ],
)

export const LinkedOrderQuery = graphql(
  `
    query LinkedOrder($id: ID!, $token: String!) {
      linkedOrder(id: $id, token: $token) {
        id
        number
        fields {
          key
          label
          type
          text
        }
        status
        failureCode
        awaitingPayment
        paymentDueAt
        paymentUrl
        paymentMethod
        paymentMethodName
        paymentProcessing
        balanceDue { ...MoneyFields }
        amountHeld { ...MoneyFields }
        payments {
          ...OrderPaymentsFields
        }
        bankTransfer {
          instructions
          reference
          dueAt
          amount { ...MoneyFields }
        }
        createdAt
        items {
          ...OrderItemFields
          ...OrderUnitFields
          metadata: details {
            key
            value
            label: displayLabel
            text
          }
        }
        fulfillmentStatus
        fulfillments {
          ...ParcelFields
        }
        refunds {
          ...OrderRefundFields
        }
        returns {
          ...OrderReturnsFields
        }
        returnableUntil
        downloadConsentAt
        downloads {
          fileId
          itemId
          name
          sizeBytes
          url
        }
        edits {
          ...OrderEditsFields
        }
        giftCards {
          ...OrderGiftCardsFields
        }
        invoices {
          ...OrderInvoicesFields
        }
        current {
          ...CurrentOrderFields
        }
        requiresShipping
        shippingMethod {
          ...ChosenShippingFields
        }
        shippingTotal { ...MoneyFields }
        shippingAddress {
          ...AddressFields
        }
        billingAddress {
          ...AddressFields
        }
        termsVersion
      }
    }
  `,
  [
    OrderPaymentsFields,
    OrderItemFields,
    AddressFields,
    CurrentOrderFields,
    ChosenShippingFields,
    OrderUnitFields,
    ParcelFields,
    OrderRefundFields,
    OrderReturnsFields,
    OrderInvoicesFields,
    OrderEditsFields,
    OrderGiftCardsFields,
  ],
)

export const OrderStatusSubscription = graphql(
  `
    subscription OrderStatus($id: ID!) {
      orderStatus(orderId: $id) {
        ...OrderProgressFields
      }
    }
  `,
  [OrderProgressFields],
)

/** An admin gets all customers' orders, unless the query filters by email. */
export const OrdersQuery = graphql(
  `
    query Orders($first: Int!, $after: String, $status: OrderStatus) {
      orders(first: $first, after: $after, status: $status, own: true) {
        edges {
          node {
            id
            number
            status
            fulfillmentStatus
            awaitingPayment
            paymentProcessing
            balanceDue { ...MoneyFields }
            current {
              ...CurrentGoodsFields
              total { ...MoneyFields }
            }
            createdAt
            requiresShipping
            shippingMethod {
              pickup
            }
            items {
              id
              editId
              unshippedQuantity
              product {
                id
                imageUrl
              }
            }
            edits {
              id
              returnId
            }
          }
        }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [CurrentGoodsFields],
)

export const CorrectOrderAddressMutation = graphql(
  `
    mutation CorrectOrderAddress($input: CorrectOrderAddressInput!) {
      correctOrderAddress(input: $input) {
        order {
          id
          shippingAddress {
            ...AddressFields
          }
          billingAddress {
            ...AddressFields
          }
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [AddressFields],
)

export const CancelOrderMutation = graphql(
  `
    mutation CancelOrder($input: CancelOrderInput!) {
      cancelOrder(input: $input) {
        order {
          ...OrderProgressFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [OrderProgressFields],
)

/** A query of its own, so that polling it is cheap and the order still shows while payments is down. */
export const PaymentUrlQuery = graphql(`
  query PaymentUrl($id: ID!) {
    order(id: $id) {
      id
      paymentUrl
    }
  }
`)

export const CheckPaymentMutation = graphql(`
  mutation CheckPayment($input: CheckPaymentInput!) {
    checkPayment(input: $input) {
      approveAgain
      userErrors { ...UserErrorFields }
    }
  }
`)

export const PayOrderBalanceMutation = graphql(`
  mutation PayOrderBalance($input: PayOrderBalanceInput!) {
    payOrderBalance(input: $input) {
      paymentUrl
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RevealGiftCardMutation = graphql(`
  mutation RevealGiftCard($input: RevealGiftCardInput!) {
    revealGiftCard(input: $input) {
      code
      userErrors { ...UserErrorFields }
    }
  }
`)

export const SetDownloadConsentMutation = graphql(`
  mutation SetDownloadConsent($input: SetDownloadConsentInput!) {
    setDownloadConsent(input: $input) {
      consent
      userErrors { ...UserErrorFields }
    }
  }
`)
