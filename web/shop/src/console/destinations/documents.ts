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
        locationId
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
        regions
        excludedRegions
        postalCodes
        excludedPostalCodes
        price { ...MoneyFields }
        surcharges {
          itemPrice { ...MoneyFields }
          classes { shippingClass price { ...MoneyFields } itemPrice { ...MoneyFields } }
          highestClassOnly
          listedClassesOnly
        }
        freeFrom { ...MoneyFields }
        minSubtotal { ...MoneyFields }
        maxSubtotal { ...MoneyFields }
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
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RemoveDestinationMutation = graphql(`
  mutation RemoveDestination($input: RemoveDestinationInput!) {
    removeDestination(input: $input) {
      userErrors { ...UserErrorFields }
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
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RemoveDestinationsMutation = graphql(`
  mutation RemoveDestinations($input: RemoveDestinationsInput!) {
    removeDestinations(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const CreateShippingMethodMutation = graphql(`
  mutation CreateShippingMethod($input: CreateShippingMethodInput!) {
    createShippingMethod(input: $input) {
      shippingMethod { id }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const UpdateShippingMethodMutation = graphql(`
  mutation UpdateShippingMethod($input: UpdateShippingMethodInput!) {
    updateShippingMethod(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeleteShippingMethodMutation = graphql(`
  mutation DeleteShippingMethod($input: DeleteShippingMethodInput!) {
    deleteShippingMethod(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
