import { graphql } from '@/graphql/tada'

export const ReportsQuery = graphql(`
  query Reports($days: Int!, $to: Date!) {
    reports(to: $to) {
      checkoutFunnel(days: $days) {
        cartsFilled
        checkouts
        confirmed
      }
      sagaOutcomes(days: $days) {
        outcome
        code
        sagas
      }
    }
  }
`)

export const SalesFiguresQuery = graphql(`
  query SalesFigures($from: Date!, $to: Date!, $until: DateTime, $unit: SalesDimension!) {
    salesSummary(from: $from, to: $to, until: $until) {
      orders
      netSales { ...MoneyFields }
      averageOrderValue { ...MoneyFields }
    }
    times: salesBreakdown(by: $unit, from: $from, to: $to, until: $until, first: 366) {
      rows { key name netSales { ...MoneyFields } }
    }
    customers: salesBreakdown(by: CUSTOMER_TYPE, from: $from, to: $to, until: $until, first: 2) {
      rows { key orders }
    }
  }
`)

export const VisitorsQuery = graphql(`
  query Visitors($from: Date!, $to: Date!) {
    visitors(from: $from, to: $to) {
      visits
      conversionRate
      days {
        day
        visits
      }
      sources {
        source
        medium
        campaign
        visits
        orders
      }
    }
  }
`)
