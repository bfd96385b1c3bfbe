import { AddressFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import { PackingSlipFields } from '../../afterSale/documents'
import { LabelFields } from '../../labels/documents'
import { mutation } from '../../parts/data/mutation'

export const MatchingOrdersQuery = graphql(`
  query MatchingOrders(
    $after: String, $view: OrderView, $status: OrderStatus, $q: String, $from: DateTime, $to: DateTime,
    $paymentStatus: OrderPaymentStatus, $fulfillmentStatus: FulfillmentStatus, $tag: String, $test: Boolean, $balanceDue: Boolean
  ) {
    orders(
      first: 100, after: $after, view: $view, status: $status, q: $q, from: $from, to: $to,
      paymentStatus: $paymentStatus, fulfillmentStatus: $fulfillmentStatus, tag: $tag, test: $test, balanceDue: $balanceDue
    ) {
      edges {
        node {
          id
        }
      }
      pageInfo { ...PageInfoFields }
    }
  }
`)

export const OrderExportQuery = graphql(
  `
    query OrderExport(
      $after: String, $view: OrderView, $status: OrderStatus, $q: String, $from: DateTime, $to: DateTime,
      $paymentStatus: OrderPaymentStatus, $fulfillmentStatus: FulfillmentStatus, $tag: String, $test: Boolean, $balanceDue: Boolean
    ) {
      orders(
        first: 50, after: $after, view: $view, status: $status, q: $q, from: $from, to: $to,
        paymentStatus: $paymentStatus, fulfillmentStatus: $fulfillmentStatus, tag: $tag, test: $test, balanceDue: $balanceDue
      ) {
        edges {
          node {
            id
            number
            createdAt
            status
            refunds {
              status
              amount {
                amount
              }
            }
            test
            paymentStatus
            fulfillmentStatus
            tags
            customerRecord {
              id
              name
              email
            }
            shippingMethod {
              name
            }
            shippingAddress {
              ...AddressFields
            }
            billingAddress {
              ...AddressFields
            }
            discountTotal {
              amount
            }
            subtotal {
              amount
            }
            shippingTotal {
              amount
            }
            taxTotal {
              amount
            }
            includedTax {
              amount
            }
            total { ...MoneyFields }
            current {
              total {
                amount
              }
              taxTotal {
                amount
              }
              includedTax {
                amount
              }
              held {
                amount
              }
              paid {
                amount
              }
              refunded {
                amount
              }
              due {
                amount
              }
              items {
                item {
                  id
                }
                quantity
                total {
                  amount
                }
              }
            }
            items {
              id
              name
              sku
              quantity
              cancelledQuantity
              metadata: details {
                key
                value
                label: displayLabel
                text
              }
              unitPrice {
                amount
              }
              discount {
                amount
              }
              tax {
                amount
              }
              total {
                amount
              }
            }
          }
        }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [AddressFields],
)

export const OrdersToShipQuery = graphql(
  `
    query OrdersToShip($ids: [ID!]!) {
      ordersByIds(ids: $ids) {
        id
        number
        status
        test
        fulfillmentStatus
        addressStamp
        paymentMethod
        current {
          amountToCollect { ...MoneyFields }
        }
        balanceDue { ...MoneyFields }
        customerRecord {
          id
          email
        }
        shippingMethod {
          pickup
        }
        shippingAddress {
          ...AddressFields
        }
        items {
          id
          unshippedQuantity
          requiresShipping
          product {
            id
            shippingWeightGrams
          }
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
        labels { ...LabelFields }
      }
    }
  `,
  [AddressFields, LabelFields],
)

export const OrdersToPrintQuery = graphql(
  `
    query OrdersToPrint($ids: [ID!]!) {
      ordersByIds(ids: $ids) {
        ...PackingSlipFields
        labels { ...LabelFields }
        stockShortages { name quantity }
        shippedStock { productId locationId quantity }
      }
    }
  `,
  [PackingSlipFields, LabelFields],
)

export const TrackingFileQuery = graphql(`
  query TrackingFile($content: String!, $carrier: String) {
    trackingFilePreview(contentBase64: $content, carrier: $carrier) {
      rows {
        line
        orderNumber
        orderId
        recipient
        status
        tracking {
          carrier
          number
          url
        }
      }
      userErrors {
        message
      }
    }
  }
`)

export const ShipOrdersMutation = mutation(
  'shipOrders',
  `
    results {
      orderId
      userErrors { ...UserErrorFields }
    }
  `,
)

export const MarkDeliveredMutation = graphql(`
  mutation MarkDelivered($input: DeliverOrderInput!) {
    deliverOrder(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const TagOrdersMutation = mutation('tagOrders')

export const ShortagesQuery = graphql('query Shortages($ids: [ID!]!) { ordersByIds(ids: $ids) { id stockShortages { quantity } } }')
