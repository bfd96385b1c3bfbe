import { graphql } from '@/graphql/tada'

export const SalesRowFields = graphql(`
  fragment SalesRowFields on SalesRow @_unmask {
    key
    name
    sku
    orders
    units
    grossSales { ...MoneyFields }
    discounts { ...MoneyFields }
    refunds { ...MoneyFields }
    netSales { ...MoneyFields }
  }
`)

export const SalesBreakdownQuery = graphql(
  `
    query SalesBreakdown($by: SalesDimension!, $from: Date!, $to: Date!, $until: DateTime, $first: Int!) {
      salesBreakdown(by: $by, from: $from, to: $to, until: $until, first: $first) {
        rowCount
        rows { ...SalesRowFields }
        others { ...SalesRowFields }
        unassigned { ...SalesRowFields }
        total { ...SalesRowFields }
      }
    }
  `,
  [SalesRowFields],
)
