import { useQuery } from '@urql/vue'
import { computed, reactive, ref, shallowRef } from 'vue'
import { useSendsEmail } from '@/account/useSendsEmail'
import type { ResultOf } from '@/graphql/tada'
import { GuestOrdersQuery } from './documents'

type GuestOrder = ResultOf<typeof GuestOrdersQuery>['guestOrders']['edges'][number]['node']

/** The orders placed as a guest with the visitor's email address, which they see once they have confirmed it. */
export function useGuestOrders() {
  const after = ref<string | null>(null)
  const newer = shallowRef<GuestOrder[]>([])
  const sendsEmail = useSendsEmail()
  const { data, error, fetching, executeQuery } = useQuery({
    query: GuestOrdersQuery,
    variables: computed(() => ({ after: after.value })),
    requestPolicy: 'cache-and-network',
  })
  const page = computed(() => data.value?.guestOrders)
  const orders = computed(() => {
    const loaded = page.value?.edges.map(({ node }) => node) ?? []
    return [...newer.value, ...loaded.filter(({ id }) => !newer.value.some((order) => order.id === id))]
  })

  return reactive({
    orders,
    error,
    fetching,
    emailToConfirm: computed(() => (sendsEmail.value && data.value?.me?.emailVerified === false ? data.value.me.email : null)),
    hasOlder: computed(() => page.value?.pageInfo.hasNextPage),
    showOlder() {
      newer.value = orders.value
      after.value = page.value?.pageInfo.endCursor ?? null
    },
    retry: () => void executeQuery({ requestPolicy: 'network-only' }),
  })
}
