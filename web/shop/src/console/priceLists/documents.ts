import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const PriceListFields = graphql(`
  fragment PriceListFields on PriceList @_unmask {
    id
    name
    currencyCode
    countryCodes
    customerGroupId
    minQuantity
    startsAt
    endsAt
    status
    percentOff
    categoryIds
    allCurrencies
    exchangeRate
    invoiceRate
    roundTo
    priceEnding
    priceCount
    updatedAt
  }
`)

export const PriceListsQuery = graphql(
  `
    query PriceLists {
      priceLists {
        ...PriceListFields
      }
    }
  `,
  [PriceListFields],
)

export const ListPricesQuery = graphql(`
  query ListPrices($id: ID!, $after: String) {
    listPrices(priceListId: $id, first: 50, after: $after) {
      edges {
        node {
          productId
          sku
          name
          basePrice { ...MoneyFields }
          price { ...MoneyFields }
        }
      }
      pageInfo { ...PageInfoFields }
    }
  }
`)

export const VariantsToPriceQuery = graphql(`
  query VariantsToPrice($q: String!) {
    products(first: 20, filter: { q: $q, includeUnlisted: true }) {
      edges {
        node {
          id
          sku
          name
          basePrice { ...MoneyFields }
        }
      }
    }
  }
`)

export const ShownPriceQuery = graphql(`
  query ShownPrice($id: ID!) {
    product(id: $id) {
      id
      price { ...MoneyFields }
      basePrice { ...MoneyFields }
    }
  }
`)

export const PriceListExportQuery = graphql(`
  query PriceListExport($id: ID!, $after: String) {
    priceListExport(id: $id, after: $after) {
      csv
      nextCursor
    }
  }
`)

export const CreatePriceListMutation = mutation('createPriceList', 'priceList { ...PriceListFields }', [PriceListFields])

export const UpdatePriceListMutation = mutation('updatePriceList', 'priceList { ...PriceListFields }', [PriceListFields])

export const DeletePriceListMutation = mutation('deletePriceList')

export const ImportPricesMutation = mutation(
  'importPrices',
  `
    summary {
      changed
      removed
      unchanged
      warnings
    }
  `,
)

export const CurrenciesWithoutRateQuery = graphql(`
  query CurrenciesWithoutRate {
    shop {
      id
      currenciesWithoutRate
    }
  }
`)

export const FixedPriceListsQuery = graphql('query FixedPriceLists { priceLists { id name priceCount status } }')
