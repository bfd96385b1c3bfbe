import { AppliedDiscountFields } from '@/cart/documents'
import { AddressFields, ChosenShippingFields, TaxLineFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const DraftProductFields = graphql(`
  fragment DraftProductFields on Product @_unmask {
    id
    name
    sku
    imageUrl
    stockQuantity
    stockPolicy
    giftCard
    price { ...MoneyFields }
  }
`)

export const DraftFields = graphql(
  `
    fragment DraftFields on DraftOrder @_unmask {
      id
      updatedAt
      email
      customerId
      language
      discountCodes
      automaticDiscounts
      vatId
      currencyCode
      note
      metadata {
        key
        value
      }
      items {
        productId
        name
        quantity
        manualUnitPrice { ...MoneyFields }
        metadata {
          key
          value
        }
        taxClass
        requiresShipping
        product {
          ...DraftProductFields
        }
      }
      shippingAddress {
        ...AddressFields
      }
      billingAddress {
        ...AddressFields
      }
      shippingMethodId
      shippingPrice { ...MoneyFields }
      total { ...MoneyFields }
      discount {
        name
        percent
        amount { ...MoneyFields }
      }
      prices {
        requiresShipping
        shippingMethod {
          ...ChosenShippingFields
        }
      }
      orderId
      orderNumber
      orderStatus
    }
  `,
  [AddressFields, ChosenShippingFields, DraftProductFields],
)

export const DraftsQuery = graphql(`
  query Drafts($after: String) {
    draftOrders(first: 25, after: $after) {
      edges {
        node {
          id
          email
          shippingAddress {
            fullName
          }
          total { ...MoneyFields }
          orderId
          orderNumber
          orderStatus
          updatedAt
        }
      }
      pageInfo { ...PageInfoFields }
    }
  }
`)

export const DraftQuery = graphql(
  `
    query Draft($id: ID!) {
      draftOrder(id: $id) {
        ...DraftFields
      }
    }
  `,
  [DraftFields],
)

export const DraftProductsQuery = graphql(
  `
    query DraftProducts($q: String!, $includeUnlisted: Boolean!) {
      products(first: 30, filter: { q: $q, includeUnlisted: $includeUnlisted }) {
        edges {
          node {
            ...DraftProductFields
          }
        }
      }
    }
  `,
  [DraftProductFields],
)

export const DraftMarketsQuery = graphql(`
  query DraftMarkets {
    markets {
      countryCode
      currencyCode
      currencyCodes
    }
  }
`)

export const DraftPreviewQuery = graphql(
  `
    query DraftPreview($input: OrderTermsInput!) {
      draftOrderPreview(input: $input) {
        prices {
          unitPrices { ...MoneyFields }
          itemsTotal { ...MoneyFields }
          discounts {
            ...AppliedDiscountFields
          }
          requiresShipping
          shippingMethod {
            ...ChosenShippingFields
          }
          shippingMethods {
            id
            name
            pickup
            price { ...MoneyFields }
          }
          shippingTotal { ...MoneyFields }
          taxLines {
            ...TaxLineFields
          }
          taxTotal { ...MoneyFields }
          vatIdCheck {
            verified
            name
          }
          includedTax { ...MoneyFields }
          total { ...MoneyFields }
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [AppliedDiscountFields, ChosenShippingFields, TaxLineFields],
)

export const CreateDraftOrderMutation = mutation('createDraftOrder', 'draftOrder { ...DraftFields }', [DraftFields])

export const UpdateDraftOrderMutation = mutation('updateDraftOrder', 'draftOrder { ...DraftFields }', [DraftFields])

export const DeleteDraftOrderMutation = mutation('deleteDraftOrder')

export const CompleteDraftOrderMutation = mutation('completeDraftOrder', 'order { id }')
