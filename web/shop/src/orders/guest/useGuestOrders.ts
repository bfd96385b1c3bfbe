import { useQuery } from '@urql/vue'
import { computed, reactive, ref } from 'vue'
import { useSendsEmail } from '@/account/useSendsEmail'
import { useOlderPages } from '../useOlderPages'
import { GuestOrdersQuery } from './documents'

/** The orders placed as a guest with any email address that the visitor has confirmed, also an earlier one. */
export function useGuestOrders() {
  const after = ref<string | null>(null)
  const sendsEmail = useSendsEmail()
  const { data, error, fetching, executeQuery } = useQuery({
    query: GuestOrdersQuery,
    variables: computed(() => ({ after: after.value })),
    requestPolicy: 'cache-and-network',
  })
  return reactive({
    ...useOlderPages(() => data.value?.guestOrders, after),
    error,
    fetching,
    emailToConfirm: computed(() => (sendsEmail.value && data.value?.me?.emailVerified === false ? data.value.me.email : null)),
    retry: () => void executeQuery({ requestPolicy: 'network-only' }),
  })
}
