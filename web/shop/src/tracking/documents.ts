import { graphql } from '@/graphql/tada'

export const PrivacyPageQuery = graphql(`
  query PrivacyPage {
    pages {
      slug
      kind
    }
  }
`)

export const TrackedCartQuery = graphql(`
  query TrackedCart($id: ID!) {
    cart(id: $id) {
      id
      items { id name quantity unitPrice { ...MoneyFields } product { id sku group { id } } }
    }
  }
`)

export const TrackedTaxQuery = graphql(`
  query TrackedTax($groupId: ID!) {
    productOffers(groupId: $groupId) {
      productId
      includedTaxPercent
    }
  }
`)

export const TrackedOrderQuery = graphql(`
  query TrackedOrder($id: ID!) {
    order(id: $id) {
      id
      number
      total { ...MoneyFields }
      taxTotal { amount }
      includedTax { amount }
      items { id productId sku name quantity total { amount } tax { amount } }
    }
  }
`)
