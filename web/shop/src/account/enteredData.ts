import { watch } from 'vue'
import type { Session } from '@/graphql/session'

/** The data's owner is stored with it, because the account may change in another tab during a reload. */
const OWNER_KEY = 'prost.account'

/** Clears data entered in this tab, such as an address, if it belongs to an account other than this one. */
export function forgetOthers(id?: string) {
  const owner = sessionStorage.getItem(OWNER_KEY)
  if (owner && owner !== id) sessionStorage.clear()
  if (id) sessionStorage.setItem(OWNER_KEY, id)
}

/** Clears entered data when the account changes. */
export function forgetWithAccount(session: Session) {
  // Synchronously, because the next page may read it.
  watch(() => session.user.value?.id, forgetOthers, { flush: 'sync' })
}
