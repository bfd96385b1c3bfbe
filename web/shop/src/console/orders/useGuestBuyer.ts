import { computed } from 'vue'
import { useLacks } from '../parts/access/useLacks'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { OrderBuyerQuery } from './documents'

/** The guest who placed an order. Null for an account's order, and for staff who may not detach it. */
export function useGuestBuyer(id: () => string) {
  const { data, refresh } = useFreshQuery({ query: OrderBuyerQuery, variables: () => ({ id: id() }), pause: useLacks('CUSTOMERS_WRITE') })
  const guest = computed(() => {
    const order = data.value?.order
    return order?.id === id() && order.customer?.isGuest ? order.customer : null
  })
  return { guest, refresh }
}
