import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const FieldDefinitionsQuery = graphql(`
  query FieldDefinitions {
    fieldDefinitions {
      owner
      key
      type
      label
      maxLength
      min
      max
      choices
      visible
      filterable
      askAtCheckout
      required
      buyerReference
      leadDays
      excludedWeekdays
    }
  }
`)

export const DefineFieldMutation = mutation('defineField')

export const RemoveFieldMutation = mutation('removeField')
