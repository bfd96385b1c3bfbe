import { useI18n } from 'vue-i18n'

interface Failure {
  failureCode: string | null
  failureReason: string | null
}

/** Codes whose reason adds nothing. Other reasons name products, or have unknown codes. */
const SAID_BY_NAME = ['PAYMENT_DECLINED', 'EXPIRED', 'ORDER_CALLED_OFF', 'INVALID_PAYMENT_METHOD', 'PAYMENT_UNAVAILABLE']

/** Why an order or payment failed: the translated code, and the service's English reason if it adds detail. */
export function useFailures() {
  const { t, te } = useI18n()
  return {
    nameOf: (code: string) => (te(`consoleOrders.failure.${code}`) ? t(`consoleOrders.failure.${code}`) : code),
    detailOf: ({ failureCode, failureReason }: Failure) =>
      failureCode !== null && SAID_BY_NAME.includes(failureCode) ? null : failureReason,
  }
}
