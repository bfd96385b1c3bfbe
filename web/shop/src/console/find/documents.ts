import { graphql } from '@/graphql/tada'
import { CustomerFields } from '../customers/documents'
import { DiscountFields } from '../discounts/documents'
import { OrderRowFields } from '../orders/documents'

export const FindQuery = graphql(
  `
    query Find($text: String!, $id: ID!, $withCustomers: Boolean!) {
      customer(id: $id) @include(if: $withCustomers) {
        ...CustomerFields
      }
      search(text: $text) {
        truncated
        unreachable
        orders {
          ...OrderRowFields
        }
        users {
          id
          email
          username
          isGuest
        }
        deadLetters {
          items {
            id
            service
            queue
            eventType
            eventId
            reason
            deadAt
          }
          total
        }
        unsentEvents {
          eventId
          service
          eventType
          failed
          recordedAt
        }
      }
    }
  `,
  [CustomerFields, OrderRowFields],
)

export const FoundDiscountsQuery = graphql(
  `
    query FoundDiscounts($search: String!) {
      discounts(first: 5, search: $search) {
        edges {
          node {
            ...DiscountFields
          }
        }
      }
    }
  `,
  [DiscountFields],
)

export const FoundProductsQuery = graphql(`
  query FoundProducts($filter: ProductFilter) {
    products(first: 5, filter: $filter) {
      edges {
        node {
          id
          name
          sku
        }
      }
    }
  }
`)
