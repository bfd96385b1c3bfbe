// The current order, as the storefront and the console both read it.
import { AppliedDiscountFields } from '@/cart/documents'
import { ChosenShippingFields, TaxLineFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'

const CurrentItemFields = graphql(`
  fragment CurrentItemFields on CurrentOrderItem @_unmask {
    item {
      id
    }
    quantity
    lineTotal {
      amount
      currencyCode
    }
  }
`)

export const CurrentOrderFields = graphql(
  `
    fragment CurrentOrderFields on CurrentOrder @_unmask {
      items {
        ...CurrentItemFields
      }
      removedItems {
        ...CurrentItemFields
      }
      discounts {
        ...AppliedDiscountFields
      }
      taxLines {
        ...TaxLineFields
      }
      exchanged
      itemsTotal {
        amount
        currencyCode
      }
      shippingTotal {
        amount
        currencyCode
      }
      shippingDiscount {
        amount
        currencyCode
      }
      adjustment {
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
      paid {
        amount
        currencyCode
      }
      refunded {
        amount
        currencyCode
      }
      refundPending {
        amount
        currencyCode
      }
      due {
        amount
        currencyCode
      }
      amountToCollect {
        amount
        currencyCode
      }
    }
  `,
  [CurrentItemFields, AppliedDiscountFields, TaxLineFields],
)

export const OrderBreakdownFields = graphql(
  `
    fragment OrderBreakdownFields on Order @_unmask {
      current {
        ...CurrentOrderFields
      }
      requiresShipping
      shippingTotal {
        amount
        currencyCode
      }
      shippingMethod {
        ...ChosenShippingFields
      }
    }
  `,
  [CurrentOrderFields, ChosenShippingFields],
)

/** An order's goods, for a list. */
export const CurrentGoodsFields = graphql(`
  fragment CurrentGoodsFields on CurrentOrder @_unmask {
    items {
      quantity
      item {
        id
        name
      }
    }
    removedItems {
      quantity
      item {
        id
        name
      }
    }
  }
`)
