import { useQuery } from '@urql/vue'
import { computed, watch } from 'vue'
import type { Ref } from 'vue'
import type { Cart } from '@/cart/useCart'
import { market } from '@/shop/market'
import { emptyAddress } from './address/address'
import { CheckoutOptionsQuery } from './documents'
import { basisOf } from './prices/useQuote'
import { shipsNothing } from './shipping/destinations'

/** The shop's zones, pickups, payment methods, fields and pages for a cart. `loaded` is undefined until the first response. */
export function useCheckoutOptions(cart: Ref<Cart | null>) {
  // The country that a blank form is likely to start with.
  const countryCode = market.value.countryCode ?? emptyAddress().countryCode
  const cartId = computed(() => (cart.value?.itemCount ? cart.value.id : ''))
  const currencyCode = computed(() => cart.value?.total.currencyCode)
  const variables = computed(() => ({ cartId: cartId.value, currencyCode: currencyCode.value, countryCode }))
  const { data, error, executeQuery } = useQuery({ query: CheckoutOptionsQuery, variables, pause: () => !cartId.value, requestPolicy: 'network-only' })
  const loaded = computed<typeof data.value>((last) => data.value ?? last)
  const refresh = async () => void (cartId.value && (await executeQuery()))

  // A code or another quantity can bring the cart within a pickup's limits. The quote reports the opposite.
  const isPickupBarred = () => loaded.value?.cart?.shippingOptions.some(({ available }) => !available)
  watch(() => cart.value && basisOf(cart.value), () => isPickupBarred() && refresh())
  // A cart that ships nothing has no pickups.
  watch(() => shipsNothing(cart.value), (_, didShipNothing) => didShipNothing && refresh())
  // After a failed request, `loaded` may have the payment methods of another currency.
  return { loaded, error, refresh, isOutdated: computed(() => !!error.value && !data.value) }
}

export type CheckoutOptions = ReturnType<typeof useCheckoutOptions>
