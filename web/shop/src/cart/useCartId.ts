import { useLocalStorage } from '@vueuse/core'
import type { RemovableRef } from '@vueuse/core'

const cartId = useLocalStorage<string | null>('prost.cart', null, { writeDefaults: false })

/** The id of this browser's guest cart. The id alone grants access. A login hands the cart over to the account. */
export function useCartId(): RemovableRef<string | null> {
  return cartId
}
