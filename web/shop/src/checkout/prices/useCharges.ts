import { computed, shallowRef, watch } from 'vue'
import type { Ref } from 'vue'
import type { Cart } from '@/cart/useCart'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { useShop } from '@/shop/useShop'
import { isReverseCharge } from './breakdown'
import type { Prices } from './breakdown'
import { ChargesQuery } from '../documents'
import { shipsNothing } from '../shipping/destinations'
import { basisOf, useQuote } from './useQuote'

type Quoted = NonNullable<ResultOf<typeof ChargesQuery>['cart']>
export type Charges = NonNullable<Quoted['charges']>
export type ShippingOption = Quoted['shippingOptions'][number]

/** The address and the shipping method that decide a quote. */
export interface Delivery {
  address: VariablesOf<typeof ChargesQuery>['address']
  billingAddress?: Delivery['address']
  shippingMethodId: string | null
}

/** Quotes a cart for a delivery. `charges` is undefined while it loads, and null if that delivery is not possible. */
export function useCharges(cart: Ref<Cart | null>, delivery: Readonly<Ref<Delivery>>) {
  const { shop } = useShop()
  const variables = computed(() => ({ cartId: cart.value?.id ?? '', ...delivery.value, withNetItems: shop.value.reverseCharge || shop.value.sameNetPrices }))
  const { current, latest, error, refresh } = useQuote(ChargesQuery, cart, variables, { isReady: () => delivery.value.address.countryCode !== '' })

  // Typing in the address rarely changes the total, so the quote stays while the next one loads. If it is ordered
  // meanwhile and the total does differ, the server refuses.
  const kept = shallowRef(current.value)
  const basis = () =>
    [cart.value && basisOf(cart.value), delivery.value.address.countryCode, delivery.value.billingAddress?.countryCode, delivery.value.shippingMethodId].join()
  watch([basis, () => error.value], () => (kept.value = undefined), { flush: 'sync' })
  watch(current, (quote) => void (quote && (kept.value = quote)), { flush: 'post' })

  const prices = computed<Prices | undefined>(() => {
    if (!cart.value) return undefined
    const quoted = latest.value?.cart
    const net = quoted?.charges && (shop.value.sameNetPrices || isReverseCharge(quoted.charges)) ? quoted.charges : undefined
    return { ...quoted?.charges, itemsTotal: net?.itemsTotal ?? cart.value.total, netLines: net?.lines, requiresShipping: quoted?.requiresShipping ?? !shipsNothing(cart.value) }
  })
  return {
    charges: computed(() => (current.value ?? kept.value)?.cart?.charges),
    /** For the breakdown. The amounts are outdated while `charges` is undefined. */
    prices,
    codes: computed(() => latest.value?.cart?.charges?.discountCodes ?? latest.value?.cart?.discountCodes ?? []),
    belowMinimum: computed(() => latest.value?.cart?.belowMinimum),
    /** Undefined while it loads. */
    currentOptions: computed(() => current.value?.cart?.shippingOptions),
    /** Another tab has merged this cart into a newer one. */
    isGone: computed(() => current.value?.cart === null),
    error,
    refresh,
  }
}
