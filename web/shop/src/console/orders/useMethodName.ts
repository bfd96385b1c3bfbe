import { useI18n } from 'vue-i18n'
import { usePaymentName } from '@/orders/usePaymentName'
import type { ConsolePayment } from './useOrders'

/** Names a payment's method for staff. */
export function useMethodName() {
  const { t } = useI18n()
  const paymentName = usePaymentName()
  return ({ method, methodName, methodUsed, manual }: ConsolePayment, orderMethod?: string) => {
    // Money that staff record for another kind of order is stored as a transfer, however they received it.
    if (manual && method !== orderMethod) return t('consoleOrders.payments.staff')
    // Any other method without a name is the provider's id of a card.
    return paymentName({ method: manual || ['gift_card', 'none'].includes(method) ? method : 'hosted', methodName, methodUsed })
  }
}
