import { useI18n } from 'vue-i18n'

interface Failure {
  failureCode: string | null
  failureReason: string | null
}

/** Codes whose reason adds nothing. Other reasons name products, or have unknown codes. */
const SAID_BY_NAME = [
  'PAYMENT_DECLINED',
  'EXPIRED',
  'ORDER_CALLED_OFF',
  'INVALID_PAYMENT_METHOD',
  'PAYMENT_UNAVAILABLE',
  'CAPTURE_REFUSED',
  'HOLD_LOST',
  'HOLD_RELEASED',
]
/** A reason with an id is only shown under "Technical details". */
const UUID = /[\da-f]{8}(-[\da-f]{4}){3}/

/** The reasons that the services give their own refunds, and the keys of their texts. */
const REFUND_REASONS = new Map([
  ['order_cancelled', 'order_cancelled'],
  ['order_failed', 'order_failed'],
  ['Order edit', 'edit'],
  ['Exchange', 'exchange'],
])

/** Why an order or payment failed: the translated code, and the service's English reason if it adds detail. */
export function useFailures() {
  const { t, te } = useI18n()
  return {
    nameOf: (code: string) => (te(`consoleOrders.failure.${code}`) ? t(`consoleOrders.failure.${code}`) : code),
    refundReasonOf: (reason: string | null) =>
      reason && REFUND_REASONS.has(reason) ? t(`consoleOrders.refund.reasons.${REFUND_REASONS.get(reason)}`) : reason,
    detailOf: ({ failureCode, failureReason }: Failure) =>
      SAID_BY_NAME.includes(failureCode ?? '') || UUID.test(failureReason ?? '') ? null : failureReason,
  }
}
