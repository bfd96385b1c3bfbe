import { graphql } from '@/graphql/tada'

export const StoreSearchQuery = graphql(`
  query StoreSearch {
    shop {
      id
      revision
      searchSynonyms
    }
    missedSearches {
      text
      count
      lastSearchedAt
    }
  }
`)

export const SaveSynonymsMutation = graphql(`
  mutation SaveSynonyms($input: UpdateShopInput!) {
    updateShop(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
