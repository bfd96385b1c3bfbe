import { graphql } from '@/graphql/tada'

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

export const DefineFieldMutation = graphql(`
  mutation DefineField($input: DefineFieldInput!) {
    defineField(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RemoveFieldMutation = graphql(`
  mutation RemoveField($input: RemoveFieldInput!) {
    removeField(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
