import { refDebounced } from '@vueuse/core'
import { computed, watch, watchEffect } from 'vue'
import type { Ref } from 'vue'
import type { Cart } from '@/cart/useCart'
import { isCartMoving } from '@/markets/useCartMarket'
import { market } from '@/shop/market'
import { emptyAddress, toInput } from '../address/address'
import { destinationOf, taxKindOf } from './destinations'
import type { AddressFormState } from '../address/useAddressForm'
import { useCharges } from '../prices/useCharges'
import { useDestinations } from './useDestinations'
import type { Entered } from '../useEntered'
import { useReach } from './useReach'
import { useShippingChoice } from './useShippingChoice'
import { useShippingMarket } from './useShippingMarket'

/** The pause in typing after which an address is quoted. */
const TYPING_PAUSE_MS = 400

/** The valid parts of an address that tax can depend on, exactly as the order will send them. */
function placeOf(address: AddressFormState) {
  const input = toInput(address.result())
  const invalid = address.faults().map(({ name }) => name)
  const part = (name: 'regionCode' | 'postalCode' | 'city') => (invalid.includes(name) ? null : input[name] || null)
  return { regionCode: part('regionCode'), postalCode: part('postalCode'), city: part('city') }
}

/** The countries that the cart can ship to, and the shipping methods and charges for the address being entered. */
export function useDelivery(cart: Ref<Cart | null>, address: AddressFormState, entered: Ref<Entered>, isUnderWay: Ref<boolean>) {
  const { destinations, error: destinationsError, refresh: refreshDestinations } = useDestinations()
  const currencyCode = computed(() => cart.value?.total.currencyCode ?? '')
  /** Served countries depend on the cart's currency, so they are not checked before the cart has loaded. */
  const usable = computed(() => (currencyCode.value && destinations.value) || [])
  const { reach, isLoading } = useReach(cart, usable)
  // A change of currency must not replace the form with its placeholder.
  const isReachKnown = computed<boolean>((was) => (was && countryCode.value !== '') || (destinations.value !== undefined && !isLoading.value))

  const countryCode = computed(() => address.values.countryCode)
  watchEffect(() => {
    if (countryCode.value || !cart.value || !isReachKnown.value) return
    address.setCountry(reach.value.countries.find((code) => code === market.value.countryCode) ?? emptyAddress(reach.value).countryCode)
  })
  const { followCountry, newCurrency } = useShippingMarket(cart, destinations, countryCode)

  // As text, so that typing in other fields is no change.
  const typedPlace = computed(() => JSON.stringify(placeOf(address)))
  const place = refDebounced(typedPlace, TYPING_PAUSE_MS)
  const shippingMethodId = computed(() => entered.value.shippingMethods?.[countryCode.value] ?? null)
  const delivery = computed(() => ({
    countryCode: countryCode.value,
    ...(JSON.parse(place.value) as ReturnType<typeof placeOf>),
    shippingMethodId: shippingMethodId.value,
  }))
  const { currentOptions, error: chargesError, refresh: refreshCharges, ...quote } = useCharges(cart, delivery)
  // A country without a quote means that the zones are outdated.
  watch(quote.charges, (charges) => void (charges === null && refreshDestinations()))

  return {
    ...quote,
    charges: computed(() => (isCartMoving.value ? undefined : quote.charges.value)),
    newCurrency,
    reach,
    isReachKnown,
    shipping: useShippingChoice(entered, countryCode, currentOptions, isUnderWay),
    taxKind: computed(() => taxKindOf(destinationOf(usable.value, currencyCode.value, countryCode.value))),
    quoteFault: computed(() => (destinations.value ? chargesError.value : destinationsError.value)),
    refreshQuote: () => Promise.all([refreshDestinations(), refreshCharges()]).then(followCountry),
  }
}
