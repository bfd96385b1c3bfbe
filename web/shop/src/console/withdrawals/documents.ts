import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const WithdrawalsQuery = graphql(`
  query Withdrawals($status: WithdrawalStatus, $after: String) {
    withdrawals(status: $status, first: 25, after: $after) {
      edges {
        node {
          id
          receivedAt
          name
          orderNumber
          email
          emailed
          orderId
          returnId
          doneAt
        }
      }
      pageInfo { ...PageInfoFields }
    }
  }
`)

export const CompleteWithdrawalMutation = mutation('completeWithdrawal')
