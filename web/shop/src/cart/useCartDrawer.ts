import { ref } from 'vue'

const isOpen = ref(false)

/** The cart drawer's state. It opens when a product is added. */
export function useCartDrawer() {
  return { isOpen }
}
