import { graphql } from '@/graphql/tada'

export const TaxRatesQuery = graphql(`
  query TaxRates($after: String, $countryCode: String) {
    taxRates(first: 50, after: $after, countryCode: $countryCode) {
      edges {
        node {
          id
          countryCode
          regionCode
          postalCodes
          cities
          taxClass
          priority
          percent
          name
          category
          exemptionReason
          taxesShipping
        }
      }
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`)

export const SetTaxRateMutation = graphql(`
  mutation SaveTaxRate($input: SetTaxRateInput!) {
    setTaxRate(input: $input) {
      resultingPercent
      warnings
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const RemoveTaxRateMutation = graphql(`
  mutation DeleteTaxRate($input: RemoveTaxRateInput!) {
    removeTaxRate(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)

export const TaxReportQuery = graphql(`
  query TaxReport($from: Date!, $to: Date!) {
    taxReport(from: $from, to: $to) {
      csv
      rows {
        countryCode
        regionCode
        percent
        category
        categoryCode
        name
        orders
        net {
          amount
          currencyCode
        }
        tax {
          amount
          currencyCode
        }
        gross {
          amount
          currencyCode
        }
      }
    }
  }
`)

export const VatSchemeQuery = graphql(`
  query VatScheme {
    shop {
      homeVat
      sameNetPrices
      seller {
        countryCode
      }
    }
  }
`)

export const SetVatSchemeMutation = graphql(`
  mutation SetVatScheme($input: UpdateShopInput!) {
    updateShop(input: $input) {
      userErrors {
        code
        field
        message
      }
    }
  }
`)
