import { computed, watch } from 'vue'
import { CHOICE_KEY, urlLocale } from '@/app/i18n/preferred'
import type { Cart } from '@/cart/useCart'
import type { UserError } from '@/graphql/errors'
import { track } from '@/tracking/track'
import { NOT_SERVED, ofAddress } from './address/address'
import type { Prices } from './prices/breakdown'
import { splitTotal } from './codes/giftCards'
import type { Purchase } from './payment/paymentMethods'
import { useCheckoutFields } from './useCheckoutFields'
import { useCheckoutForm } from './useCheckoutForm'
import { useCheckoutOptions } from './useCheckoutOptions'
import { useDelivery } from './shipping/useDelivery'
import { blockingCodes, isDiscountError } from './codes/useDiscountCodes'
import { useEntered } from './useEntered'
import { useGiftCards } from './codes/useGiftCards'
import { useKnownAddresses } from './address/useKnownAddresses'
import { useOrdering } from './ordering/useOrdering'
import { usePaymentMethods } from './payment/usePaymentMethods'
import { codeChanges } from './prices/useQuote'

const FIELDS = ['email', 'note', 'paymentMethod', 'shippingMethodId']
const FIELD_OF_CODE: Record<string, string> = { SHIPPING_METHOD_UNAVAILABLE: 'shippingMethodId', PAYMENT_METHOD_UNAVAILABLE: 'paymentMethod' }

/** Gives an error the name of its field in the form, or none if it belongs beside the order button. */
function located(error: UserError): UserError {
  const name = FIELD_OF_CODE[error.code] ?? FIELDS.find((field) => field === error.field?.[0])
  return ofAddress([error])[0] ?? { ...error, field: name ? [name] : null }
}

const outdatesQuote = (error: UserError) => ['APP_DISCOUNT_UNAVAILABLE', 'CART_CHANGED', 'BELOW_MINIMUM_ORDER', NOT_SERVED, 'SHIPPING_METHOD_UNAVAILABLE'].includes(error.code) || isDiscountError(error)
const outdatesOptions = ({ code, field }: UserError) => ['TERMS_CHANGED', 'PAYMENT_METHOD_UNAVAILABLE'].includes(code) || field?.[0] === 'metadata'

function purchaseOf(cart: Cart | null, prices: Prices | undefined, countryCode: string): Purchase | undefined {
  if (!cart || !prices) return undefined
  const handover = prices.shippingMethod?.pickup ? 'pickup' : 'shipping'
  const buysGiftCards = cart.items.some(({ product }) => product?.giftCard)
  return { total: prices.total ?? cart.total, countryCode, handover: prices.requiresShipping ? handover : null, buysGiftCards }
}

/** The checkout page: its form, its quote, and the order that confirms both. */
export function useCheckout() {
  const entered = useEntered()
  const ordering = useOrdering({
    // If a gift card was spent elsewhere, the other payment would be higher than the button says.
    isCurrent: async (): Promise<boolean> => {
      await giftCards.refresh()
      return !giftCards.hasChanged.value && (await fields.save(cart.value?.id))
    },
    sending: ({ cartId }): void => {
      Object.assign(entered.value, { email: undefined, sentCartId: cartId })
      giftCards.markSent(cartId)
      track((events) => events.reached('add_payment_info', cartId))
      // Payment pages and emails link to the order without a language.
      if (urlLocale) localStorage.setItem(CHOICE_KEY, urlLocale)
    },
    placed: async ({ shippingAddress }): Promise<void> => {
      if (shippingAddress && entered.value.saveAddress && addresses.canSave.value) await addresses.save(shippingAddress)
      entered.value.saveAddress = false
    },
    refused: async (errors): Promise<void> => {
      if (errors.some(outdatesQuote)) await delivery.refreshQuote()
      else if (errors.some(outdatesOptions)) await options.refresh()
      if (errors.some(({ code }) => code.startsWith('GIFT_CARD_'))) await giftCards.refresh()
    },
  })
  const { cart, isUnconfirmed, isUnderWay, userErrors } = ordering
  const options = useCheckoutOptions(cart)
  const fields = useCheckoutFields(entered, options)
  const form = useCheckoutForm(entered, cart)
  const addresses = useKnownAddresses(form.shipping)
  const delivery = useDelivery(cart, options, form, entered, isUnderWay)
  const pages = computed(() => options.loaded.value?.pages.filter(({ published }) => published))
  const giftCards = useGiftCards(cart)
  const purchase = computed(() => purchaseOf(cart.value, delivery.prices.value, form.shipping.values.countryCode))
  const splitFor = (method?: string) => purchase.value && splitTotal(purchase.value.total, giftCards.cards.value, method)
  const payment = usePaymentMethods(options, purchase, computed(() => splitFor()?.left))
  const { methods } = payment
  const paymentMethod = computed({
    get: () => methods.value?.find((method) => method === entered.value.paymentMethod) ?? methods.value?.[0],
    set: (method) => (entered.value.paymentMethod = method ?? null),
  })
  const split = computed(() => splitFor(paymentMethod.value))
  /** The total to confirm. Undefined until all that the order needs has loaded, and null if it cannot be delivered. */
  const total = computed(() => pages.value && methods.value && delivery.charges.value && delivery.charges.value.total)

  // Editing clears earlier errors, and so does the return of a missing shipping rate.
  watch([entered, codeChanges, giftCards.cards], () => void (isUnderWay.value || (userErrors.value = [])), { deep: true })
  watch(delivery.shipping.isUnavailable, (isMissing) => void (isMissing || isUnderWay.value || (userErrors.value = [])))
  watch([() => cart.value?.id, () => cart.value?.total.currencyCode], ([id]) => void (id && !isUnderWay.value && giftCards.refresh()), { immediate: true })
  watch(delivery.isGone, (gone) => void (gone && ordering.refreshCart()))

  async function placeOrder() {
    if (isUnconfirmed.value) return ordering.resume()
    if (!cart.value || !paymentMethod.value) return
    // The shopper must see the total and the terms before confirming them.
    if (!total.value) return void delivery.refreshQuote()
    const input = {
      ...form.result(),
      cartId: cart.value.id,
      paymentMethod: paymentMethod.value === 'gift_card' ? 'none' : paymentMethod.value,
      giftCardCodes: giftCards.cards.value.length > 0 ? giftCards.cards.value.map(({ code }) => code) : undefined,
      shippingMethodId: delivery.shipping.methodId.value ?? undefined,
      expectedTotal: { amount: total.value.amount, currencyCode: total.value.currencyCode },
      language: document.documentElement.lang,
      termsVersion: pages.value?.find(({ kind }) => kind === 'TERMS')?.version,
    }
    await ordering.place(input, form.email.trim())
  }

  /** Withheld while the fields are locked, because those cannot take the focus. */
  const errors = computed(() => (isUnderWay.value ? [] : [...fields.userErrors, ...userErrors.value].map(located)))
  const blocking = computed(() => (isUnderWay.value ? [] : blockingCodes(delivery.codes.value, userErrors.value)))
  const fault = computed(() => ordering.fault.value ?? fields.fault ?? delivery.quoteFault.value)
  const status = { isUnconfirmed, isUnderWay, errors, blocking, fault }
  return { ...delivery, ...status, cart, entered, form, fields, addresses, pages, methods, payment, paymentMethod, giftCards, split, total, placeOrder }
}

export type Checkout = ReturnType<typeof useCheckout>
