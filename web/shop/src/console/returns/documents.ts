import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const ReturnFields = graphql(`
  fragment ConsoleReturnFields on Return @_unmask {
    id
    number
    orderId
    status
    reason
    comment
    staffMessage
    withdrawalId
    createdAt
    items {
      itemId
      name
      quantity
      receivedQuantity
      restockedQuantity
      exchangeProductId
      exchangeName
    }
  }
`)

export const ReturnsQuery = graphql(
  `
    query ConsoleReturns($status: ReturnStatus, $after: String) {
      returns(status: $status, first: 25, after: $after) {
        edges {
          node {
            ...ConsoleReturnFields
          }
        }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [ReturnFields],
)

export const OpenReturnCountQuery = graphql(`
  query OpenReturnCount {
    openReturnCount
  }
`)

export const RequestReturnMutation = graphql(
  `
    mutation ConsoleRequestReturn($input: RequestReturnInput!) {
      requestReturn(input: $input) {
        return {
          ...ConsoleReturnFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [ReturnFields],
)

export const ApproveReturnMutation = mutation('approveReturn', 'return { ...ConsoleReturnFields }', [ReturnFields])

export const DeclineReturnMutation = mutation('declineReturn')

export const ReceiveReturnMutation = mutation('receiveReturn', 'return { ...ConsoleReturnFields }', [ReturnFields])

export const RefundReturnMutation = mutation('refundReturn')

export const CloseReturnMutation = mutation('closeReturn')
