import { AddressFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const LabelFields = graphql(`
  fragment LabelFields on ShippingLabel @_unmask {
    id
    status
    fulfillmentId
    cost { ...MoneyFields }
    message
    needsAttention
    printable
    hasCustomsDocuments
  }
`)

export const LabelAppQuery = graphql(`query LabelApp { labelApp { name testMode } }`)

export const LabelQuotesQuery = graphql(`
  query LabelQuotes($orders: [OrderToLabelInput!]!, $locationId: ID) {
    labelQuotes(orders: $orders, locationId: $locationId) {
      orderId
      services { id name isDefault price { ...MoneyFields } }
      message
      userErrors { ...UserErrorFields }
    }
  }
`)

export const OrderLabelsQuery = graphql(`query OrderLabels($ids: [ID!]!) { ordersByIds(ids: $ids) { id labels { ...LabelFields } } }`, [LabelFields])

export const OrderAddressesQuery = graphql(
  `
    query OrderAddresses($id: ID!) {
      order(id: $id) { id shippingAddress { ...AddressFields } billingAddress { ...AddressFields } payments { id method } }
    }
  `,
  [AddressFields],
)

export const BuyLabelsMutation = mutation(
  'buyLabels',
  `
    results { orderId label { ...LabelFields } userErrors { ...UserErrorFields } }
  `,
  [LabelFields],
)

export const VoidLabelMutation = mutation('voidLabel')

export const DismissLabelProblemMutation = mutation('dismissLabelProblem')
