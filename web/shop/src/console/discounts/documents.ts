import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const DiscountFields = graphql(`
  fragment DiscountFields on Discount @_unmask {
    id
    name
    code
    automatic
    target
    percent
    amount { ...MoneyFields }
    startsOn
    endsOn
    productIds
    productGroupIds
    categoryIds
    buyXGetY {
      buyQuantity
      getQuantity
      maxPerOrder
      productIds
      productGroupIds
      categoryIds
    }
    minSubtotal { ...MoneyFields }
    minQuantity
    usageLimit
    perCustomerLimit
    combinable
    excludeSaleItems
    countryCodes
    priority
    status
    generatedCodeCount
    usageCount
    revenue { ...MoneyFields }
    discounted { ...MoneyFields }
  }
`)

export const DiscountsQuery = graphql(
  `
    query Discounts($after: String, $search: String) {
      discounts(first: 25, after: $after, search: $search) {
        edges {
          node {
            ...DiscountFields
          }
        }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [DiscountFields],
)

export const DiscountQuery = graphql(
  `
    query Discount($id: ID!) {
      discount(id: $id) {
        ...DiscountFields
      }
    }
  `,
  [DiscountFields],
)

export const GeneratedCodesQuery = graphql(`
  query GeneratedCodes($id: ID!, $after: String) {
    discount(id: $id) {
      id
      generatedCodes(first: 1000, after: $after) {
        edges {
          node {
            code
            used
          }
        }
        pageInfo { ...PageInfoFields }
      }
    }
  }
`)

export const CreateDiscountMutation = mutation('createDiscount', 'discount { ...DiscountFields }', [DiscountFields])

export const UpdateDiscountMutation = mutation('updateDiscount', 'discount { ...DiscountFields }', [DiscountFields])

export const GenerateCodesMutation = mutation('generateDiscountCodes', 'codes')
