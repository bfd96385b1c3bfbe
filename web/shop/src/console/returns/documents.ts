import { graphql } from '@/graphql/tada'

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

export const ApproveReturnMutation = graphql(
  `
    mutation ApproveReturn($input: ApproveReturnInput!) {
      approveReturn(input: $input) {
        return {
          ...ConsoleReturnFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [ReturnFields],
)

export const DeclineReturnMutation = graphql(`
  mutation DeclineReturn($input: DeclineReturnInput!) {
    declineReturn(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ReceiveReturnMutation = graphql(
  `
    mutation ReceiveReturn($input: ReceiveReturnInput!) {
      receiveReturn(input: $input) {
        return {
          ...ConsoleReturnFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [ReturnFields],
)

export const RefundReturnMutation = graphql(`
  mutation RefundReturn($input: RefundReturnInput!) {
    refundReturn(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const CloseReturnMutation = graphql(`
  mutation CloseReturn($input: CloseReturnInput!) {
    closeReturn(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
