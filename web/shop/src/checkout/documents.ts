import { AppliedDiscountFields, BelowMinimumFields, CartCodeFields, CartFields } from '@/cart/documents'
import { graphql } from '@/graphql/tada'

export const AddressFields = graphql(`
  fragment AddressFields on Address @_unmask {
    fullName
    company
    line1
    line2
    city
    regionCode
    postalCode
    countryCode
    phone
    formatted
  }
`)

/** A country's address rules. */
const CountryFields = graphql(`
  fragment CountryFields on Country @_unmask {
    code
    postalCodePattern
    postalCodeExample
    fields { name label required }
    regions { code name nativeName printed }
  }
`)

export const CountryQuery = graphql('query Country($code: String!) { country(code: $code) { ...CountryFields } }', [CountryFields])

/** The last order's address, as the default for the next one. */
export const LastAddressQuery = graphql(
  `
    query LastAddress {
      me {
        id
        orders(first: 1) {
          edges {
            node {
              id
              shippingAddress {
                ...AddressFields
              }
            }
          }
        }
      }
    }
  `,
  [AddressFields],
)

export const TaxLineFields = graphql(`
  fragment TaxLineFields on TaxLine @_unmask {
    name
    percent
    reverseCharge
    amount { ...MoneyFields }
  }
`)

export const ChosenShippingFields = graphql(`
  fragment ChosenShippingFields on ChosenShippingMethod @_unmask {
    name
    pickup
    description
    minDays
    maxDays
  }
`)

export const DestinationFields = graphql(`
  fragment DestinationFields on Destination @_unmask {
    countryCode
    shipping { ...MoneyFields }
    freeFrom { ...MoneyFields }
    taxPercent
    chargesTax
    hasSurcharges
    isLocal
    taxIncluded
  }
`)

export const DestinationsQuery = graphql(
  `
    query Destinations {
      destinations(converted: true) {
        ...DestinationFields
      }
    }
  `,
  [DestinationFields],
)

/** The quote for an address and a shipping method. It includes the cart, so that both are of the same moment. */
export const ChargesQuery = graphql(
  `
    query Charges($cartId: ID!, $address: QuoteAddressInput!, $billingAddress: QuoteAddressInput, $shippingMethodId: ID, $withNetItems: Boolean = false) {
      cart(id: $cartId) {
        ...CartFields
        requiresShipping
        discountCodes {
          ...CartCodeFields
        }
        belowMinimum {
          ...BelowMinimumFields
        }
        shippingOptions(address: $address) {
          id
          isDefault
          name
          pickup
          description
          minDays
          maxDays
          price { ...MoneyFields }
          freeFrom { ...MoneyFields }
          available
          unavailableReason
        }
        charges(address: $address, billingAddress: $billingAddress, shippingMethodId: $shippingMethodId) {
          itemsTotal @include(if: $withNetItems) { ...MoneyFields }
          lines @include(if: $withNetItems) {
            itemId
            itemsTotal { ...MoneyFields }
          }
          shippingTotal { ...MoneyFields }
          taxTotal { ...MoneyFields }
          includedTax { ...MoneyFields }
          total { ...MoneyFields }
          shippingDiscount { ...MoneyFields }
          discounts {
            ...AppliedDiscountFields
          }
          discountCodes {
            ...CartCodeFields
          }
          taxLines {
            ...TaxLineFields
          }
          shippingMethod {
            ...ChosenShippingFields
          }
        }
      }
    }
  `,
  [CartFields, CartCodeFields, BelowMinimumFields, AppliedDiscountFields, TaxLineFields, ChosenShippingFields],
)

export const ApplyDiscountCodeMutation = graphql(`
  mutation ApplyDiscountCode($input: ApplyDiscountCodeInput!) {
    applyDiscountCode(input: $input) {
      refusal {
        minSubtotal { ...MoneyFields }
        minQuantity
        unpaidOrderId
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RemoveDiscountCodeMutation = graphql(`
  mutation RemoveDiscountCode($input: RemoveDiscountCodeInput!) {
    removeDiscountCode(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const CheckGiftCardMutation = graphql(`
  mutation CheckGiftCard($input: CheckGiftCardInput!) {
    checkGiftCard(input: $input) {
      giftCard {
        lastCharacters
        minimumCharges {
          paymentMethod
          amount {
            amount
          }
        }
        balance { ...MoneyFields }
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const CheckoutMutation = graphql(`
  mutation Checkout($input: CheckoutInput!) {
    checkout(input: $input) {
      order {
        id
        status
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

const PaymentFields = graphql(`
  fragment PaymentFields on PaymentOptions @_unmask {
    pages { paymentMethod name test }
    otherMethods
    holdsCards
    bankTransfer
    cashOnDelivery
    payAtPickup
    giftCards
    testCards
  }
`)

export const PaymentOptionsQuery = graphql(
  'query PaymentOptions($currencyCode: String) { paymentOptions(currencyCode: $currencyCode) { ...PaymentFields } }',
  [PaymentFields],
)

/** All that the checkout needs besides its quote. `country` fills the cache for `CountryQuery`. */
export const CheckoutOptionsQuery = graphql(
  `
    query CheckoutOptions($cartId: ID!, $currencyCode: String, $countryCode: String!) {
      destinations(converted: true) { ...DestinationFields }
      country(code: $countryCode) { ...CountryFields }
      paymentOptions(currencyCode: $currencyCode) { ...PaymentFields }
      checkoutFields { key type label required maxLength min max choices choiceLabels earliestDate closedWeekdays: excludedWeekdays }
      pages { slug title kind published version }
      cart(id: $cartId) {
        id
        shippingOptions(countryCode: "*") { id available }
      }
      shop {
        id
        cashOnDelivery {
          countryCodes
          maxTotalIn(currencyCode: $currencyCode) { ...MoneyFields }
          maxTotal { ...MoneyFields }
        }
      }
    }
  `,
  [DestinationFields, CountryFields, PaymentFields],
)

export const ReturnToCartMutation = graphql(`
  mutation ReturnToCart($input: ReturnToCartInput!) {
    returnToCart(input: $input) {
      order {
        id
        status
        awaitingPayment
        paymentProcessing
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const UnpaidOrdersQuery = graphql(`
  query UnpaidOrders {
    me {
      id
      orders(first: 5) {
        edges {
          node {
            id
            number
            awaitingPayment
            paymentMethodKind
            paymentProcessing
            balanceDue { ...MoneyFields }
          }
        }
      }
    }
  }
`)

export const CartVatIdQuery = graphql(`
  query CartVatId($cartId: ID!) {
    cart(id: $cartId) {
      id
      vatIdCheck {
        vatId
        verified
      }
    }
  }
`)

export const SetCartVatIdMutation = graphql(`
  mutation SetCartVatId($input: SetCartVatIdInput!) {
    setCartVatId(input: $input) {
      cart {
        id
        vatIdCheck {
          vatId
          verified
        }
      }
      userErrors { ...UserErrorFields }
    }
  }
`)
