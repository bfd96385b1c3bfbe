import { graphql } from '@/graphql/tada'
import { PaymentFields } from '../orders/documents'
import { mutation } from '../parts/data/mutation'

export const RefundPaymentMutation = mutation('refundPayment', 'payment { ...PaymentFields }', [PaymentFields])

export const ResolveRefundMutation = mutation('resolveRefund', 'payment { ...PaymentFields }', [PaymentFields])

export const TakeBackRefundMutation = mutation('takeBackRefund', 'payment { ...PaymentFields }', [PaymentFields])

export const MarkOrderPaidMutation = mutation('markOrderPaid')

export const CapturePaymentMutation = mutation('capturePayment')

export const MarkOrderAsTestMutation = mutation('markOrderAsTest')

export const WaiveOrderBalanceMutation = mutation('waiveOrderBalance')

export const PayOrderBalanceMutation = graphql(`
  mutation ConsolePayOrderBalance($input: PayOrderBalanceInput!) {
    payOrderBalance(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
