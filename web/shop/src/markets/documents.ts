import { graphql } from '@/graphql/tada'

export const SetCartMarketMutation = graphql(`
  mutation SetCartMarket($input: SetCartMarketInput!) {
    setCartMarket(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const NetTierQuery = graphql(`
  query NetTier($id: ID!, $quantity: Int!) {
    product(id: $id) {
      id
      netPrice(quantity: $quantity) { ...MoneyFields }
    }
  }
`)
