import { graphql } from '@/graphql/tada'

export const InvoicesQuery = graphql(`
  query Invoices($search: String, $from: Date, $to: Date, $after: String) {
    shop {
      id
      invoices {
        active
      }
    }
    invoices(first: 25, after: $after, search: $search, from: $from, to: $to) {
      edges {
        node {
          id
          kind
          number
          issuedOn
          orderId
          orderNumber
          buyerName
          correctsNumber
          pdfUrl
          xmlUrl
          net { ...MoneyFields }
          tax { ...MoneyFields }
          total { ...MoneyFields }
        }
      }
      pageInfo { ...PageInfoFields }
    }
  }
`)
