import type { RequestPolicy } from '@urql/core'
import { computed } from 'vue'
import type { Ref } from 'vue'
import { CartDiscountsQuery } from '@/cart/documents'
import type { Cart } from '@/cart/useCart'
import type { Prices } from './breakdown'
import { useQuote } from './useQuote'

/** A cart's discounts and codes, before an address is known. */
export function useCartPrices(cart: Ref<Cart | null>, requestPolicy?: RequestPolicy) {
  const variables = computed(() => ({ cartId: cart.value?.id ?? '' }))
  const { current, latest, error, refresh } = useQuote(CartDiscountsQuery, cart, variables, { requestPolicy })
  const priced = computed(() => {
    const found = latest.value?.cart
    return found && found.id === cart.value?.id ? found : undefined
  })
  const isBusy = computed(() => !current.value && !error.value)

  const prices = computed<Prices | undefined>(() => {
    if (!cart.value) return undefined
    // Without a quote, the total before discounts is the best that is known.
    const usable = error.value ? undefined : priced.value
    return { itemsTotal: cart.value.total, discounts: usable?.discounts, requiresShipping: false, total: usable?.subtotal ?? cart.value.total }
  })
  const belowMinimum = computed(() => (error.value ? null : priced.value?.belowMinimum))
  return { priced, prices, belowMinimum, isBusy, error, refresh }
}
