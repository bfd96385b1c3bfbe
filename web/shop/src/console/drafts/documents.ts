import { AppliedDiscountFields } from '@/cart/documents'
import { AddressFields, ChosenShippingFields, TaxLineFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'

export const DraftProductFields = graphql(`
  fragment DraftProductFields on Product @_unmask {
    id
    name
    sku
    imageUrl
    stockQuantity
    stockPolicy
    giftCard
    price {
      amount
      currencyCode
    }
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
      items {
        productId
        name
        quantity
        manualUnitPrice {
          amount
          currencyCode
        }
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
      shippingPrice {
        amount
        currencyCode
      }
      total {
        amount
        currencyCode
      }
      discount {
        name
        percent
        amount {
          amount
          currencyCode
        }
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
          total {
            amount
            currencyCode
          }
          orderId
          orderNumber
          orderStatus
          updatedAt
        }
      }
      pageInfo {
        hasNextPage
        endCursor
      }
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
          unitPrices {
            amount
            currencyCode
          }
          itemsTotal {
            amount
            currencyCode
          }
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
            price {
              amount
              currencyCode
            }
          }
          shippingTotal {
            amount
            currencyCode
          }
          taxLines {
            ...TaxLineFields
          }
          taxTotal {
            amount
            currencyCode
          }
          vatIdCheck {
            verified
            name
          }
          includedTax {
            amount
            currencyCode
          }
          total {
            amount
            currencyCode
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
  [AppliedDiscountFields, ChosenShippingFields, TaxLineFields],
)

export const CreateDraftOrderMutation = graphql(
  `
    mutation CreateDraftOrder($input: CreateDraftOrderInput!) {
      createDraftOrder(input: $input) {
        draftOrder {
          ...DraftFields
        }
        userErrors {
          code
          field
          message
        }
      }
    }
  `,
  [DraftFields],
)

export const UpdateDraftOrderMutation = graphql(
  `
    mutation UpdateDraftOrder($input: UpdateDraftOrderInput!) {
      updateDraftOrder(input: $input) {
        draftOrder {
          ...DraftFields
        }
        userErrors {
          code
          field
          message
        }
      }
    }
  `,
  [DraftFields],
)

export const DeleteDraftOrderMutation = graphql(`
  mutation DeleteDraftOrder($input: DeleteDraftOrderInput!) {
    deleteDraftOrder(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const CompleteDraftOrderMutation = graphql(`
  mutation CompleteDraftOrder($input: CompleteDraftOrderInput!) {
    completeDraftOrder(input: $input) {
      order {
        id
      }
      userErrors {
        code
        field
        message
      }
    }
  }
`)
