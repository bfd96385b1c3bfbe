import { graphql } from '@/graphql/tada'
import { PaymentFields } from '../orders/documents'

export const RefundPaymentMutation = graphql(
  `
    mutation RefundPayment($input: RefundPaymentInput!) {
      refundPayment(input: $input) {
        payment {
          ...PaymentFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [PaymentFields],
)

export const ResolveRefundMutation = graphql(
  `
    mutation ResolveRefund($input: ResolveRefundInput!) {
      resolveRefund(input: $input) {
        payment {
          ...PaymentFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [PaymentFields],
)

export const TakeBackRefundMutation = graphql(
  `
    mutation TakeBackRefund($input: TakeBackRefundInput!) {
      takeBackRefund(input: $input) {
        payment {
          ...PaymentFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [PaymentFields],
)

export const MarkOrderPaidMutation = graphql(`
  mutation MarkOrderPaid($input: MarkOrderPaidInput!) {
    markOrderPaid(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const MarkOrderAsTestMutation = graphql(`
  mutation MarkOrderAsTest($input: MarkOrderAsTestInput!) {
    markOrderAsTest(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const WaiveOrderBalanceMutation = graphql(`
  mutation WaiveOrderBalance($input: WaiveOrderBalanceInput!) {
    waiveOrderBalance(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const PayOrderBalanceMutation = graphql(`
  mutation ConsolePayOrderBalance($input: PayOrderBalanceInput!) {
    payOrderBalance(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
