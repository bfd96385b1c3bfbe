import { useQuery } from '@urql/vue'
import { computed, watch } from 'vue'
import { HasPasswordQuery } from './documents'
import { useSession } from './useSession'

/** Whether the logged-in account has a password. Until that is known, every account but a guest's has one. */
export function useHasPassword() {
  const { user } = useSession()
  const isAccount = computed(() => user.value?.isGuest === false)
  const { data, executeQuery } = useQuery({ query: HasPasswordQuery, requestPolicy: 'network-only', pause: computed(() => !isAccount.value) })
  // Setting a password starts a new session.
  watch(user, () => isAccount.value && executeQuery())
  return computed(() => isAccount.value && (data.value?.hasPassword ?? true))
}
