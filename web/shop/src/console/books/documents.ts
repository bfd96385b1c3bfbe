import { graphql } from '@/graphql/tada'

export const SalesSummaryQuery = graphql(`
  query SalesSummary($from: Date!, $to: Date!) {
    salesSummary(from: $from, to: $to) {
      orders
      grossSales {
        amount
        currencyCode
      }
      discounts {
        amount
        currencyCode
      }
      refunds {
        amount
        currencyCode
      }
      exchanges {
        amount
        currencyCode
      }
      netSales {
        amount
        currencyCode
      }
      shipping {
        amount
        currencyCode
      }
      tax {
        amount
        currencyCode
      }
      total {
        amount
        currencyCode
      }
    }
  }
`)

export const GiftCardReportQuery = graphql(`
  query GiftCardReport($from: Date!, $to: Date!) {
    giftCardReport(from: $from, to: $to) {
      opening {
        amount
        currencyCode
      }
      sold {
        amount
        currencyCode
      }
      given {
        amount
        currencyCode
      }
      storeCredit {
        amount
        currencyCode
      }
      refunded {
        amount
        currencyCode
      }
      spent {
        amount
        currencyCode
      }
      withdrawn {
        amount
        currencyCode
      }
      outstanding {
        amount
        currencyCode
      }
    }
  }
`)

const MarginFields = graphql(`
  fragment MarginFields on Margin @_unmask {
    netSales {
      amount
      currencyCode
    }
    cost {
      amount
      currencyCode
    }
    profit {
      amount
      currencyCode
    }
    salesWithoutCost {
      amount
      currencyCode
    }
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
