import { useI18n } from 'vue-i18n'
import { isBuiltIn } from '@/checkout/payment/paymentMethods'

/** Stripe's methods whose name is not just their capitalised type. */
const BRANDS: Record<string, string> = {
  blik: 'BLIK',
  eps: 'EPS',
  ideal: 'iDEAL',
  mobilepay: 'MobilePay',
  p24: 'Przelewy24',
  paypal: 'PayPal',
  twint: 'TWINT',
  wechat_pay: 'WeChat Pay',
}

/** Names a payment by the method that was used, or else by the one that was chosen. It needs the checkout's texts. */
export function usePaymentName() {
  const { t, te } = useI18n()

  return ({ method, methodName, methodUsed }: { method: string; methodName?: string | null; methodUsed?: string | null }): string => {
    if (methodName) return methodName
    if (methodUsed && method === 'gift_card') return t('checkout.giftCards.one', { lastCharacters: methodUsed })
    if (method !== 'hosted') return isBuiltIn(method) ? t(`checkout.methods.${method}.name`) : method
    if (!methodUsed) return t('checkout.methods.hosted.name')
    if (te(`checkout.used.${methodUsed}`)) return t(`checkout.used.${methodUsed}`)
    return BRANDS[methodUsed] ?? methodUsed.replaceAll('_', ' ').replace(/\b\w/g, (letter) => letter.toUpperCase())
  }
}
