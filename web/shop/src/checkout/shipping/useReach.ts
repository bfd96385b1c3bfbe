import { computed } from 'vue'
import type { Ref } from 'vue'
import type { Cart } from '@/cart/useCart'
import { WORLD } from '../address/countries'
import { destinationOf, reachOf, shipsNothing, withPickup } from './destinations'
import type { Destination, Reach } from './destinations'
import type { CheckoutOptions } from '../useCheckoutOptions'
import { shippingCurrency } from './useShippingMarket'

/** The countries from which a cart can be ordered: those with a zone in its currency or theirs, or all if it can be collected or ships nothing. */
export function useReach(cart: Ref<Cart | null>, zones: Readonly<Ref<readonly Destination[]>>, { loaded }: CheckoutOptions) {
  const currencyCode = computed(() => cart.value?.total.currencyCode ?? '')
  const isLimited = computed(() => zones.value.length > 0 && !destinationOf(zones.value, currencyCode.value, '*'))
  return computed(() => {
    if (shipsNothing(cart.value)) return reachOf([], '')
    const present = reachOf(zones.value, currencyCode.value)
    const isServed = (country: string) => present.isServed(country) || shippingCurrency(zones.value, country) !== undefined
    const shipped: Reach = { countries: WORLD.filter(isServed), isServed }
    return isLimited.value && loaded.value?.cart?.shippingOptions.some(({ available }) => available) ? withPickup(shipped) : shipped
  })
}
