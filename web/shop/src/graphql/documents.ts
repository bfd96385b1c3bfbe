// Fragments that every document can spread without listing them; see `tada.ts`.
import { graphql } from './schema'

export const MoneyFields = graphql(`
  fragment MoneyFields on Money @_unmask {
    amount
    currencyCode
  }
`)

export const UserErrorFields = graphql(`
  fragment UserErrorFields on UserError @_unmask {
    code
    field
    message
  }
`)

export const PageInfoFields = graphql(`
  fragment PageInfoFields on PageInfo @_unmask {
    hasNextPage
    endCursor
  }
`)
