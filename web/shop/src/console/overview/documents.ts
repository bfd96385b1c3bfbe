import { graphql } from '@/graphql/tada'

export const ReportsQuery = graphql(`
  query Reports($days: Int!) {
    reports {
      salesPerDay(days: $days) {
        day
        orders
        cancelled
        revenue { ...MoneyFields }
      }
      topProductGroups(first: 6, days: $days) {
        productId
        name
        units
        revenue { ...MoneyFields }
      }
      checkoutFunnel(days: $days) {
        cartsFilled
        checkouts
        confirmed
        shipped
        delivered
      }
      sagaOutcomes(days: $days) {
        outcome
        code
        sagas
      }
    }
  }
`)

export const ComparedSalesQuery = graphql(`
  query ComparedSales($from: Date!, $to: Date!, $earlierFrom: Date!, $earlierTo: Date!, $until: DateTime!) {
    current: salesSummary(from: $from, to: $to) {
      orders
      netSales { ...MoneyFields }
    }
    earlier: salesSummary(from: $earlierFrom, to: $earlierTo, until: $until) {
      orders
      netSales { ...MoneyFields }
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
