import { watch } from 'vue'
import type { Session } from '@/graphql/session'

/** The data's owner is stored with it, because the account may change in another tab during a reload. */
const OWNER_KEY = 'prost.account'

/** Clears data entered in this tab, such as an address, when the account changes. */
export function forgetWithAccount(session: Session) {
  const forget = (id: string | undefined) => {
    const owner = sessionStorage.getItem(OWNER_KEY)
    if (owner && owner !== id) sessionStorage.clear()
    if (id) sessionStorage.setItem(OWNER_KEY, id)
  }
  // Synchronously, because the next page may read it.
  watch(() => session.user.value?.id, forget, { flush: 'sync' })
}
