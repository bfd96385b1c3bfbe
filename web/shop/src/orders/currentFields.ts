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
    lineTotal { ...MoneyFields }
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
      itemsTotal { ...MoneyFields }
      shippingTotal { ...MoneyFields }
      shippingDiscount { ...MoneyFields }
      adjustment { ...MoneyFields }
      taxTotal { ...MoneyFields }
      includedTax { ...MoneyFields }
      total { ...MoneyFields }
      paid { ...MoneyFields }
      refunded { ...MoneyFields }
      refundPending { ...MoneyFields }
      due { ...MoneyFields }
      held { ...MoneyFields }
      amountToCollect { ...MoneyFields }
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
      shippingTotal { ...MoneyFields }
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
