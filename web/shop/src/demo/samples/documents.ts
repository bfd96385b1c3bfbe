import { graphql } from '@/graphql/tada'

export const SampleDiscountsQuery = graphql(`
  query SampleDiscounts($search: String!) {
    discounts(first: 20, search: $search) {
      edges {
        node {
          id
          name
          code
          status
          usageCount
        }
      }
    }
  }
`)

export const SampleSettingsQuery = graphql(`
  query SampleSettings {
    destinations {
      countryCode
      shipping { ...MoneyFields }
      freeFrom { ...MoneyFields }
      taxPercent
      taxIncluded
    }
    taxRates(first: 100) {
      edges {
        node {
          id
          countryCode
          regionCode
          taxClass
          percent
          postalCodes
          cities
        }
      }
    }
    shippingMethods {
      id
      name
      isDefault
    }
    categories {
      id
      name
    }
    products(first: 1, filter: { q: "DEMOSAMPLETASTING" }) {
      edges {
        node {
          id
          sku
        }
      }
    }
  }
`)

export const SampleProductQuery = graphql(`
  query SampleProduct($categoryId: ID!) {
    products(first: 1, filter: { categoryId: $categoryId, inStock: true }) {
      edges {
        node {
          id
        }
      }
    }
  }
`)

export const SetZoneMutation = graphql(`
  mutation SetSampleZone($input: SetDestinationInput!) {
    setDestination(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RemoveZoneMutation = graphql(`
  mutation RemoveSampleZone($input: RemoveDestinationInput!) {
    removeDestination(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const SetRateMutation = graphql(`
  mutation SetSampleRate($input: SetTaxRateInput!) {
    setTaxRate(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RemoveRateMutation = graphql(`
  mutation RemoveSampleRate($input: RemoveTaxRateInput!) {
    removeTaxRate(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const CreateMethodMutation = graphql(`
  mutation CreateSampleMethod($input: CreateShippingMethodInput!) {
    createShippingMethod(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeleteMethodMutation = graphql(`
  mutation DeleteSampleMethod($input: DeleteShippingMethodInput!) {
    deleteShippingMethod(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const CreateProductMutation = graphql(`
  mutation CreateSampleProduct($input: CreateProductInput!) {
    createProduct(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeleteProductMutation = graphql(`
  mutation DeleteSampleProduct($input: DeleteProductInput!) {
    deleteProduct(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const CreateDiscountMutation = graphql(`
  mutation CreateSampleDiscount($input: CreateDiscountInput!) {
    createDiscount(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const UpdateDiscountMutation = graphql(`
  mutation UpdateSampleDiscount($input: UpdateDiscountInput!) {
    updateDiscount(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DisableDiscountMutation = graphql(`
  mutation DisableSampleDiscount($input: DisableDiscountInput!) {
    disableDiscount(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const TagSampleMutation = graphql(`
  mutation TagSample($input: TagOrdersInput!) {
    tagOrders(input: $input) {
      userErrors {
        code
      }
    }
  }
`)
