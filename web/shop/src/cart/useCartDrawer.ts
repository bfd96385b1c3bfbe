import { ref } from 'vue'

const isOpen = ref(false)
/** The `basisOf` a cart that has just come from the server with its prices, so the opening drawer need not reload either. */
const freshBasis = ref<string | null>(null)

/** The cart drawer's state. It opens when a product is added. */
export function useCartDrawer() {
  return { isOpen, freshBasis }
}
