import { useQuery } from '@urql/vue'
import { computed, toValue } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import { useSession } from '@/account/useSession'
import { OperatorQuery } from '../../documents'

const OF_ACCOUNT = 'user:'

/** The account behind an actor of the audit log, with its email address if it still exists. */
export function useActor(actor: MaybeRefOrGetter<string>) {
  const { can } = useSession()
  const account = computed(() => {
    const name = toValue(actor)
    return name.startsWith(OF_ACCOUNT) ? name.slice(OF_ACCOUNT.length) : null
  })
  // Entries of the same actor share one cached response.
  const { data } = useQuery({
    query: OperatorQuery,
    variables: computed(() => ({ id: account.value ?? '' })),
    pause: computed(() => account.value === null || !can('CUSTOMERS_READ')),
  })
  return { account, email: computed(() => data.value?.user?.email) }
}
