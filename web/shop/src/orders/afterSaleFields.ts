// An order's parcels, edits, returns and documents. The owner's page and the order link read the same fields.
import { graphql } from '@/graphql/tada'

export const OrderUnitFields = graphql(`
  fragment OrderUnitFields on OrderItem @_unmask {
    unshippedQuantity
    returnableQuantity
    refundFailedQuantity
    giftCard
    requiresShipping
    download
    finalSale
    components { name quantity }
  }
`)

export const ParcelFields = graphql(`
  fragment ParcelFields on Fulfillment @_unmask {
    id
    number
    createdAt
    cancelledAt
    deliveryStatus
    deliveryStatusAt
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

export const OrderRefundFields = graphql(`
  fragment OrderRefundFields on OrderRefund @_unmask {
    id
    status
    byItem
    editId
    exchange
    storeCredit
    paidOut { ...MoneyFields }
    offset { ...MoneyFields }
    createdAt
    amount { ...MoneyFields }
    shipping { ...MoneyFields }
    items {
      itemId
      name
      quantity
    }
  }
`)

export const OrderReturnsFields = graphql(`
  fragment OrderReturnsFields on Return @_unmask {
    id
    number
    status
    reason
    comment
    staffMessage
    refundId
    createdAt
    items {
      itemId
      name
      quantity
      exchangeName
    }
  }
`)

export const OrderInvoicesFields = graphql(`
  fragment OrderInvoicesFields on Invoice @_unmask {
    id
    kind
    number
    issuedOn
    pdfUrl
    total { ...MoneyFields }
  }
`)

export const OrderEditsFields = graphql(`
  fragment OrderEditsFields on OrderEdit @_unmask {
    id
    createdAt
    returnId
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
    shipping { ...MoneyFields }
    difference { ...MoneyFields }
  }
`)

export const OrderGiftCardsFields = graphql(`
  fragment OrderGiftCardsFields on GiftCard @_unmask {
    id
    source
    lastCharacters
    disabled
    amount { ...MoneyFields }
    balance { ...MoneyFields }
  }
`)
