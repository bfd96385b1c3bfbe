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
      pageInfo { ...PageInfoFields }
    }
  }
`)

export const SetTaxRateMutation = graphql(`
  mutation SaveTaxRate($input: SetTaxRateInput!) {
    setTaxRate(input: $input) {
      resultingPercent
      warnings
      userErrors { ...UserErrorFields }
    }
  }
`)

export const RemoveTaxRateMutation = graphql(`
  mutation DeleteTaxRate($input: RemoveTaxRateInput!) {
    removeTaxRate(input: $input) {
      userErrors { ...UserErrorFields }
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
        taxable { ...MoneyFields }
        net { ...MoneyFields }
        tax { ...MoneyFields }
        gross { ...MoneyFields }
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
      userErrors { ...UserErrorFields }
    }
  }
`)
