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
      shipping {
        amount
        currencyCode
      }
      freeFrom {
        amount
        currencyCode
      }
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
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const RemoveZoneMutation = graphql(`
  mutation RemoveSampleZone($input: RemoveDestinationInput!) {
    removeDestination(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const SetRateMutation = graphql(`
  mutation SetSampleRate($input: SetTaxRateInput!) {
    setTaxRate(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const RemoveRateMutation = graphql(`
  mutation RemoveSampleRate($input: RemoveTaxRateInput!) {
    removeTaxRate(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const CreateMethodMutation = graphql(`
  mutation CreateSampleMethod($input: CreateShippingMethodInput!) {
    createShippingMethod(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const DeleteMethodMutation = graphql(`
  mutation DeleteSampleMethod($input: DeleteShippingMethodInput!) {
    deleteShippingMethod(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const CreateProductMutation = graphql(`
  mutation CreateSampleProduct($input: CreateProductInput!) {
    createProduct(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const DeleteProductMutation = graphql(`
  mutation DeleteSampleProduct($input: DeleteProductInput!) {
    deleteProduct(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const CreateDiscountMutation = graphql(`
  mutation CreateSampleDiscount($input: CreateDiscountInput!) {
    createDiscount(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const UpdateDiscountMutation = graphql(`
  mutation UpdateSampleDiscount($input: UpdateDiscountInput!) {
    updateDiscount(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const DisableDiscountMutation = graphql(`
  mutation DisableSampleDiscount($input: DisableDiscountInput!) {
    disableDiscount(input: $input) {
      userErrors {
        code
        field
        message
      }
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
