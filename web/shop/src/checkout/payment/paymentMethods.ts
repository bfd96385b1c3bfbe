import { isZero, remaining } from '@/ui/money'
import type { Money } from '@/ui/useFormat'

/**
 * The built-in test provider's cards, named like Stripe's. The first two mean the same to Stripe; the others simulate
 * failures, and only the demo offers them.
 */
const TEST_CARDS = ['pm_card_visa', 'pm_card_chargeDeclined', 'pm_test_slow', 'pm_test_timeout', 'pm_test_error'] as const

/**
 * `none` is the only method of a total of 0.00, and `gift_card` of a total that gift cards cover. The names that shoppers
 * see are in `checkout.methods`.
 */
const BUILT_IN = ['hosted', 'bank_transfer', 'cash_on_delivery', 'pay_at_pickup', 'gift_card', 'none', ...TEST_CARDS]

export const isBuiltIn = (method: string) => BUILT_IN.includes(method)

/** Whether an offered method is paid on a provider's page. All but the built-in ones come from `PaymentOptions.pages`. */
export const opensPage = (method?: string | null) => !!method && (method === 'hosted' || !isBuiltIn(method))

/** Whether the order is confirmed before it is paid. */
export const isPayLater = (method?: string) => method === 'cash_on_delivery' || method === 'pay_at_pickup'

/** Whether staff record the payment and send its refunds. */
export const isManual = (method?: string) => method === 'bank_transfer' || isPayLater(method)

const OPTIONS = [
  ['bankTransfer', 'bank_transfer'],
  ['cashOnDelivery', 'cash_on_delivery'],
  ['payAtPickup', 'pay_at_pickup'],
] as const

export type PaymentOptions = Partial<Record<(typeof OPTIONS)[number][0] | 'testCards', boolean>> & { pages: readonly { paymentMethod: string }[] }

/** The methods that the shop offers for an amount above zero. The first is the default. */
export function offeredMethods(options: PaymentOptions, isDemo: boolean): string[] {
  const manual = OPTIONS.filter(([option]) => options[option]).map(([, method]) => method)
  const real = [...options.pages.map(({ paymentMethod }) => paymentMethod), ...manual]
  if (!options.testCards) return real
  return isDemo ? [...TEST_CARDS, ...real] : [...real, ...TEST_CARDS.slice(0, 2)]
}

/** The facts about an order that decide how it can be paid. */
export interface Purchase {
  /** Before gift cards. */
  total: Money
  countryCode: string
  handover: 'shipping' | 'pickup' | null
  buysGiftCards: boolean
}

interface CashLimits {
  countryCodes: readonly string[]
  maxTotal: Money | null
}

/** Why an offered method cannot pay for a purchase, as a key below `checkout.payment.obstacles`; null if it can. */
export function obstacleTo(method: string, { total, countryCode, handover, buysGiftCards }: Purchase, { countryCodes, maxTotal }: CashLimits) {
  if (!isPayLater(method)) return null
  if (buysGiftCards) return 'giftCards'
  if (method === 'pay_at_pickup') return handover === 'pickup' ? null : 'pickup'
  if (handover !== 'shipping') return 'shipping'
  if (countryCodes.length > 0 && !countryCodes.includes(countryCode)) return 'country'
  if (maxTotal && maxTotal.currencyCode !== total.currencyCode) return 'currency'
  return maxTotal && !isZero(remaining(total.amount, maxTotal.amount)) ? 'total' : null
}
