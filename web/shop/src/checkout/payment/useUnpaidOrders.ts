import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import { UnpaidOrdersQuery } from '../documents'

export const isUnpaid = (order: { awaitingPayment: boolean; paymentProcessing: boolean; paymentMethodKind: string }) =>
  order.awaitingPayment && !order.paymentProcessing && order.paymentMethodKind === 'HOSTED'

/** Those of the shopper's latest orders that wait for a payment on the hosted page. */
export function useUnpaidOrders() {
  const { user } = useSession()
  const { data } = useQuery({ query: UnpaidOrdersQuery, pause: computed(() => !user.value), requestPolicy: 'network-only' })
  return computed(() => {
    const me = data.value?.me
    const orders = me && me.id === user.value?.id ? me.orders.edges.map(({ node }) => node) : []
    return orders.filter(isUnpaid)
  })
}
