import { DestinationFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'

export const DestinationTableQuery = graphql(
  `
    query DestinationTable {
      destinations {
        ...DestinationFields
        zoneId
        zoneName
        shippingTax
        shippingExcludesTax
        shippingTaxClass
        taxCategory
        exemptionReason
      }
      shippingMethods {
        id
        countryCode
        isDefault
        name
        pickup
        pickupPlace {
          countryCode
          regionCode
          postalCode
          city
        }
        description
        minDays
        maxDays
        minWeightGrams
        maxWeightGrams
        price {
          amount
          currencyCode
        }
        surcharges {
          itemPrice { amount currencyCode }
          classes { shippingClass price { amount currencyCode } itemPrice { amount currencyCode } }
          highestClassOnly
        }
        freeFrom {
          amount
          currencyCode
        }
        minSubtotal {
          amount
          currencyCode
        }
        maxSubtotal {
          amount
          currencyCode
        }
      }
    }
  `,
  [DestinationFields],
)

export const SetDestinationMutation = graphql(`
  mutation SetDestination($input: SetDestinationInput!) {
    setDestination(input: $input) {
      warnings {
        code
        message
      }
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const RemoveDestinationMutation = graphql(`
  mutation RemoveDestination($input: RemoveDestinationInput!) {
    removeDestination(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const SetDestinationsMutation = graphql(`
  mutation SetDestinations($input: SetDestinationsInput!) {
    setDestinations(input: $input) {
      warnings {
        code
        message
      }
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const RemoveDestinationsMutation = graphql(`
  mutation RemoveDestinations($input: RemoveDestinationsInput!) {
    removeDestinations(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const CreateShippingMethodMutation = graphql(`
  mutation CreateShippingMethod($input: CreateShippingMethodInput!) {
    createShippingMethod(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const UpdateShippingMethodMutation = graphql(`
  mutation UpdateShippingMethod($input: UpdateShippingMethodInput!) {
    updateShippingMethod(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const DeleteShippingMethodMutation = graphql(`
  mutation DeleteShippingMethod($input: DeleteShippingMethodInput!) {
    deleteShippingMethod(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)
