import { inject } from 'vue'
import { sessionKey } from '@/graphql/session'

/** The logged-in account and its permissions. `useLogin` changes the account. */
export function useSession() {
  const session = inject(sessionKey)
  if (!session) throw new Error('there is no session: is the composable used outside the application?')
  const { user, isAdmin, isStaff, can, restored, adopt, rename } = session
  return { user, isAdmin, isStaff, can, restored, adopt, rename }
}
