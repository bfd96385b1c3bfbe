import { graphql } from '@/graphql/tada'

export const SetCartMarketMutation = graphql(`
  mutation SetCartMarket($input: SetCartMarketInput!) {
    setCartMarket(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const NetTierQuery = graphql(`
  query NetTier($id: ID!, $quantity: Int!) {
    product(id: $id) {
      id
      netPrice(quantity: $quantity) {
        amount
        currencyCode
      }
    }
  }
`)
