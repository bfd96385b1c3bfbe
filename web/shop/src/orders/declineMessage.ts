/** The server's English reason if a payment app gives no message. The page says the same in the shopper's language. */
export const DEFAULT_REASON = 'The payment was declined. You have not been charged.'

/** The message with which a payment app declined an order, if any. Other providers' reasons are not translated. */
export function declineMessageOf(order: { paymentMethod: string; failureCode: string | null; failureReason: string | null }) {
  const isOfApp = order.failureCode === 'PAYMENT_DECLINED' && order.paymentMethod.startsWith('app_')
  return isOfApp && order.failureReason !== DEFAULT_REASON ? order.failureReason : null
}
