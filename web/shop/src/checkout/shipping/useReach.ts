import { computed } from 'vue'
import type { Ref } from 'vue'
import type { Cart } from '@/cart/useCart'
import { WORLD } from '../address/countries'
import { destinationOf, reachOf, shipsNothing, withPickup } from './destinations'
import type { Destination, Reach } from './destinations'
import { PickupQuery } from '../documents'
import { useQuote } from '../prices/useQuote'
import { shippingCurrency } from './useShippingMarket'

/** The countries from which a cart can be ordered: those with a zone in its currency or theirs, or all if it can be collected or ships nothing. */
export function useReach(cart: Ref<Cart | null>, zones: Readonly<Ref<readonly Destination[]>>) {
  const currencyCode = computed(() => cart.value?.total.currencyCode ?? '')
  const isLimited = computed(() => zones.value.length > 0 && !destinationOf(zones.value, currencyCode.value, '*'))
  const variables = computed(() => ({ cartId: cart.value?.id ?? '' }))
  const { latest, error } = useQuote(PickupQuery, cart, variables, () => isLimited.value)
  const reach = computed(() => {
    if (shipsNothing(cart.value)) return reachOf([], '')
    const present = reachOf(zones.value, currencyCode.value)
    const isServed = (country: string) => present.isServed(country) || shippingCurrency(zones.value, country) !== undefined
    const shipped: Reach = { countries: WORLD.filter(isServed), isServed }
    return isLimited.value && latest.value?.cart?.shippingOptions.some(({ available }) => available) ? withPickup(shipped) : shipped
  })
  const isLoading = computed(() => isLimited.value && !!cart.value?.itemCount && !latest.value && !error.value)
  return { reach, isLoading }
}
