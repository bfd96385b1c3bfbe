import { AddressFields, AppliedDiscountFields, ChosenShippingFields, OrderBreakdownFields, TaxLineFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'

/** What moves while an order is on its way: the subscription tells it anew after every change. */
export const OrderProgressFields = graphql(`
  fragment OrderProgressFields on Order @_unmask {
    id
    status
    cancellable
    paymentMethodKind
    awaitingPayment
    paymentDueAt
    bankTransfer {
      instructions
      reference
      dueAt
      amount {
        amount
        currencyCode
      }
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
      id
      status
      method
      amount {
        amount
        currencyCode
      }
      captured {
        amount
        currencyCode
      }
      refunds {
        id
        status
        createdAt
        amount {
          amount
          currencyCode
        }
      }
    }
  }
`)

export const OrderItemFields = graphql(`
  fragment OrderItemFields on OrderItem @_unmask {
    name
    quantity
    unitPrice {
      amount
      currencyCode
    }
    lineTotal {
      amount
      currencyCode
    }
    product {
      id
      imageUrl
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
        items {
          ...OrderItemFields
        }
        ...OrderBreakdownFields
        shippingAddress {
          ...AddressFields
        }
        billingAddress {
          ...AddressFields
        }
        termsVersion
        tracking {
          carrier
          number
          url
        }
      }
    }
  `,
  [OrderProgressFields, OrderItemFields, OrderBreakdownFields, AddressFields],
)

export const LinkedOrderQuery = graphql(
  `
    query LinkedOrder($id: ID!, $token: String!) {
      linkedOrder(id: $id, token: $token) {
        id
        number
        status
        failureCode
        awaitingPayment
        bankTransfer {
          instructions
          reference
          dueAt
          amount {
            amount
            currencyCode
          }
        }
        createdAt
        items {
          ...OrderItemFields
        }
        itemsTotal {
          amount
          currencyCode
        }
        requiresShipping
        shippingDiscount {
          amount
          currencyCode
        }
        discounts {
          ...AppliedDiscountFields
        }
        taxLines {
          ...TaxLineFields
        }
        shippingMethod {
          ...ChosenShippingFields
        }
        shippingTotal {
          amount
          currencyCode
        }
        taxTotal {
          amount
          currencyCode
        }
        includedTax {
          amount
          currencyCode
        }
        total {
          amount
          currencyCode
        }
        shippingAddress {
          ...AddressFields
        }
        billingAddress {
          ...AddressFields
        }
        termsVersion
        tracking {
          carrier
          number
          url
        }
      }
    }
  `,
  [OrderItemFields, AddressFields, AppliedDiscountFields, TaxLineFields, ChosenShippingFields],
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

/** An admin sees everybody's orders, unless asked for those of one address. */
export const OrdersQuery = graphql(
  `
    query Orders($first: Int!, $after: String, $status: OrderStatus, $q: String) {
      orders(first: $first, after: $after, status: $status, q: $q) {
        edges {
          node {
            id
            number
            status
            awaitingPayment
            createdAt
            shippingMethod {
              pickup
            }
            total {
              amount
              currencyCode
            }
            items {
              ...OrderItemFields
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
  [OrderItemFields],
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
        userErrors {
          code
          field
          message
        }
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
        userErrors {
          code
          field
          message
        }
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
      userErrors {
        code
        field
        message
      }
    }
  }
`)
