import { refDebounced } from '@vueuse/core'
import { computed, watch, watchEffect } from 'vue'
import type { Ref } from 'vue'
import type { Cart } from '@/cart/useCart'
import { hasCode } from '@/graphql/errors'
import { isCartMoving } from '@/markets/useCartMarket'
import { market } from '@/shop/market'
import { emptyAddress, toInput } from '../address/address'
import { destinationOf, shipsNothing, taxKindOf } from './destinations'
import type { AddressFormState } from '../address/useAddressForm'
import { useCharges } from '../prices/useCharges'
import type { useCheckoutForm } from '../useCheckoutForm'
import type { CheckoutOptions } from '../useCheckoutOptions'
import type { Entered } from '../useEntered'
import { useReach } from './useReach'
import { useShippingChoice } from './useShippingChoice'
import { useShippingMarket } from './useShippingMarket'

/** The pause in typing after which an address is quoted. */
const TYPING_PAUSE_MS = 400

const PLACE = ['regionCode', 'postalCode', 'city']

/**
 * The parts of an address to quote, exactly as the order will send them. The place waits until all its parts are valid, and
 * name and street until the address is complete, because each quote can call a carrier or a tax service.
 */
function quotedParts(address: AddressFormState) {
  const invalid = address.faults().map(({ name }) => name.split('.').pop())
  const isQuoted = (name: string) => invalid.length === 0 || (PLACE.includes(name) && !PLACE.some((part) => invalid.includes(part)))
  // A pasted control character would fail the quote. The order reports it at its field.
  return Object.fromEntries(Object.entries(toInput(address.result())).filter(([name, text]) => isQuoted(name) && text && !/\p{Cc}/u.test(text)))
}

/** The countries that the cart can ship to, and the shipping methods and charges for the address being entered. */
export function useDelivery(cart: Ref<Cart | null>, options: CheckoutOptions, form: ReturnType<typeof useCheckoutForm>, entered: Ref<Entered>, isUnderWay: Ref<boolean>) {
  const address = form.shipping
  const destinations = computed(() => options.loaded.value?.destinations)
  const currencyCode = computed(() => cart.value?.total.currencyCode ?? '')
  /** Served countries depend on the cart's currency, so they are not checked before the cart has loaded. */
  const usable = computed(() => (currencyCode.value && destinations.value) || [])
  const reach = useReach(cart, usable, options)
  const isReachKnown = computed(() => destinations.value !== undefined)

  const countryCode = computed(() => address.values.countryCode)
  watchEffect(() => {
    if (countryCode.value || !cart.value || !isReachKnown.value) return
    address.setCountry(reach.value.countries.find((code) => code === market.value.countryCode) ?? emptyAddress(reach.value).countryCode)
  })
  const { followCountry, newCurrency } = useShippingMarket(cart, destinations, countryCode)

  // As text, so that typing in other fields is no change.
  const typed = computed(() => JSON.stringify(quotedParts(address)))
  const settled = refDebounced(typed, TYPING_PAUSE_MS)
  const billed = refDebounced(computed(() => JSON.stringify(quotedParts(form.billing), PLACE)), TYPING_PAUSE_MS)
  const isTaxedAsBilled = computed(() => form.hasBilling && form.billing.values.countryCode && cart.value?.items.some(({ product }) => product?.requiresShipping === false))
  const shippingMethodId = computed(() => entered.value.shippingMethods?.[countryCode.value] ?? null)
  const delivery = computed(() => ({
    address: { ...(JSON.parse(settled.value) as object), countryCode: countryCode.value },
    billingAddress: isTaxedAsBilled.value ? { ...(JSON.parse(billed.value) as object), countryCode: form.billing.values.countryCode } : undefined,
    shippingMethodId: shippingMethodId.value,
  }))
  const { currentOptions, error: chargesError, refresh: refreshCharges, ...quote } = useCharges(cart, delivery)
  // A country without a quote means that the zones are outdated.
  watch(quote.charges, (charges) => void (charges === null && options.refresh()))
  // A tax service may need more of the address than has been entered.
  const awaitsAddress = computed(() => chargesError.value && hasCode(chargesError.value, 'TAX_UNAVAILABLE') && address.faults().length > 0)
  const chargesFault = computed(() => (awaitsAddress.value ? undefined : chargesError.value))
  const hasNoMethod = computed(() => currentOptions.value?.length === 0 && quote.charges.value === null && !shipsNothing(cart.value) && reach.value.isServed(countryCode.value))

  return {
    ...quote,
    charges: computed(() => (isCartMoving.value ? undefined : quote.charges.value)),
    newCurrency,
    reach,
    isReachKnown,
    shipping: useShippingChoice(entered, countryCode, currentOptions, isUnderWay, settled),
    unserved: computed(() => hasNoMethod.value && (settled.value === '{}' ? 'needsAddress' : 'notHere')),
    taxKind: computed(() => taxKindOf(destinationOf(usable.value, currencyCode.value, countryCode.value))),
    quoteFault: computed(() => (destinations.value && !options.isOutdated.value ? chargesFault.value : options.error.value)),
    refreshQuote: () => Promise.all([options.refresh(), refreshCharges()]).then(followCountry),
  }
}
