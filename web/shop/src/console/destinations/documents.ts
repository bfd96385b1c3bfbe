import { DestinationFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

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

export const SetDestinationMutation = mutation('setDestination', 'warnings { code message }')

export const RemoveDestinationMutation = mutation('removeDestination')

export const SetDestinationsMutation = mutation('setDestinations', 'warnings { code message }')

export const RemoveDestinationsMutation = mutation('removeDestinations')

export const CreateShippingMethodMutation = mutation('createShippingMethod', 'shippingMethod { id }')

export const UpdateShippingMethodMutation = mutation('updateShippingMethod')

export const DeleteShippingMethodMutation = mutation('deleteShippingMethod')
