import { ref } from 'vue'

const isOpen = ref(false)
/** The cart has just come from the server, so the opening drawer need not reload it. */
const isFresh = ref(false)

/** The cart drawer's state. It opens when a product is added. */
export function useCartDrawer() {
  return { isOpen, isFresh }
}
