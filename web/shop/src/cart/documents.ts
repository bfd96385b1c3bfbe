import { graphql } from '@/graphql/tada'

export const CartFields = graphql(`
  fragment CartFields on Cart @_unmask {
    id
    status
    itemCount
    countryCode
    hasListPrices
    total { ...MoneyFields }
    items {
      id
      name
      quantity
      metadata: details {
        key
        value
        label: displayLabel
        text
        surcharge { ...MoneyFields }
      }
      inputsValid
      unitPrice { ...MoneyFields }
      lineTotal { ...MoneyFields }
      product {
        id
        imageUrl
        draft
        quantityRule {
          min
          max
          step
        }
        giftCard
        requiresShipping
        download
        finalSale
        components { name quantity }
        stockQuantity
        stockPolicy
        inStock
        availability
        compareAtPrice { ...MoneyFields }
        price { ...MoneyFields }
      }
    }
  }
`)

export const AppliedDiscountFields = graphql(`
  fragment AppliedDiscountFields on AppliedDiscount @_unmask {
    name
    code
    target
    amount { ...MoneyFields }
  }
`)

export const CartCodeFields = graphql(`
  fragment CartCodeFields on CartDiscountCode @_unmask {
    code
    applied
    blocksCheckout
    problemCode
    problem
    minSubtotal { ...MoneyFields }
    minQuantity
    countryCodes
    unpaidOrderId
  }
`)

export const BelowMinimumFields = graphql(`
  fragment BelowMinimumFields on BelowMinimum @_unmask {
    minimum { ...MoneyFields }
    missing { ...MoneyFields }
  }
`)

/** Separate from `CartFields`, which every page loads. */
const CartPriceFields = graphql(
  `
    fragment CartPriceFields on Cart @_unmask {
      id
      requiresShipping
      belowMinimum { ...BelowMinimumFields }
      subtotal { ...MoneyFields }
      discounts { ...AppliedDiscountFields }
      discountCodes { ...CartCodeFields }
    }
  `,
  [AppliedDiscountFields, BelowMinimumFields, CartCodeFields],
)

export const CartDiscountsQuery = graphql('query CartDiscounts($cartId: ID!) { cart(id: $cartId) { ...CartPriceFields } }', [CartPriceFields])

/** A guest's cart is known by its id, an account has its latest active one. */
export const CurrentCartQuery = graphql(
  `
    query CurrentCart($id: ID!, $isGuest: Boolean!) {
      cart(id: $id) @include(if: $isGuest) {
        ...CartFields
      }
      me @skip(if: $isGuest) {
        id
        cart {
          ...CartFields
        }
      }
    }
  `,
  [CartFields],
)

/** `priced` is a field of its own, so that a failure to price the cart does not hide the addition. */
export const AddToCartMutation = graphql(
  `
    mutation AddToCart($input: AddToCartInput!) {
      addToCart(input: $input) {
        cart {
          ...CartFields
        }
        priced: cart {
          ...CartPriceFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [CartFields, CartPriceFields],
)

export const MergeCartMutation = graphql(
  `
    mutation MergeCart($input: MergeCartInput!) {
      mergeCart(input: $input) {
        cart {
          ...CartFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [CartFields],
)

export const UpdateCartItemMutation = graphql(
  `
    mutation UpdateCartItem($input: UpdateCartItemInput!) {
      updateCartItem(input: $input) {
        cart {
          ...CartFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [CartFields],
)

export const RemoveFromCartMutation = graphql(
  `
    mutation RemoveFromCart($input: RemoveFromCartInput!) {
      removeFromCart(input: $input) {
        cart {
          ...CartFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [CartFields],
)
