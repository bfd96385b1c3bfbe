import { defineComponent } from 'vue'
import { useCartMarket } from './useCartMarket'

/** Renders nothing. As a component, `useCartMarket` loads only in a shop that needs it. */
export default defineComponent(() => {
  useCartMarket()
  return () => null
})
