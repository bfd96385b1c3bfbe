import { graphql } from '@/graphql/tada'

export const SalesSummaryQuery = graphql(`
  query SalesSummary($from: Date!, $to: Date!) {
    salesSummary(from: $from, to: $to) {
      orders
      grossSales { ...MoneyFields }
      discounts { ...MoneyFields }
      refunds { ...MoneyFields }
      exchanges { ...MoneyFields }
      netSales { ...MoneyFields }
      shipping { ...MoneyFields }
      tax { ...MoneyFields }
      total { ...MoneyFields }
    }
  }
`)

export const GiftCardReportQuery = graphql(`
  query GiftCardReport($from: Date!, $to: Date!) {
    giftCardReport(from: $from, to: $to) {
      opening { ...MoneyFields }
      sold { ...MoneyFields }
      given { ...MoneyFields }
      storeCredit { ...MoneyFields }
      refunded { ...MoneyFields }
      spent { ...MoneyFields }
      withdrawn { ...MoneyFields }
      outstanding { ...MoneyFields }
    }
  }
`)

const MarginFields = graphql(`
  fragment MarginFields on Margin @_unmask {
    netSales { ...MoneyFields }
    cost { ...MoneyFields }
    profit { ...MoneyFields }
    salesWithoutCost { ...MoneyFields }
  }
`)

export const MarginReportQuery = graphql(
  `
    query MarginReport($from: Date!, $to: Date!) {
      marginReport(from: $from, to: $to) {
        total {
          ...MarginFields
        }
        products {
          productId
          name
          margin {
            ...MarginFields
          }
        }
      }
    }
  `,
  [MarginFields],
)
