import { computed, readonly, shallowRef } from 'vue'
import type { InjectionKey, Ref } from 'vue'

/** A part of the shop with its own permissions. Reports can only be read. */
export type Area = 'CATALOGUE' | 'ORDERS' | 'REFUNDS' | 'REPORTS' | 'CUSTOMERS' | 'DISCOUNTS' | 'SETTINGS' | 'SYSTEM'

export type Permission = Exclude<`${Area}_${'READ' | 'WRITE'}`, 'REPORTS_WRITE'>

/** The logged-in account. */
export interface Account {
  id: string
  email: string
  username: string
  role: 'USER' | 'ADMIN'
  /** Includes implied permissions. An admin has all, a shopper none. */
  permissions: readonly Permission[]
  /** A guest account, which has no password to log in with. */
  isGuest: boolean
}

/** The result of a login or a refresh. */
export interface Grant {
  user: Account
  token: string
}

/** Requests a new grant with the refresh cookie; null if there is no valid one. */
export type Refresh = () => Promise<Grant | null>

export type Session = ReturnType<typeof createSession>

export const sessionKey: InjectionKey<Session> = Symbol('session')

/** How long before its expiry a token is refreshed. */
const REFRESH_BEFORE_MS = 60_000

/** The retry delay after a failed refresh. */
const RETRY_MS = 10_000

/** The longest delay that a timer takes. */
const LONGEST_TIMER_MS = 2 ** 31 - 1

/**
 * The logged-in account and its access token. The token is kept only in memory, so an injected script finds nothing in
 * storage. A reload gets a new one with the HttpOnly cookie.
 */
export function createSession(refreshGrant: Refresh) {
  const user = shallowRef<Account | null>(null)
  let token: string | null = null
  let timer: ReturnType<typeof setTimeout> | undefined
  let underWay: Promise<void> | undefined

  function adopt(grant: Grant | null) {
    clearTimeout(timer)
    token = grant?.token ?? null
    if (user.value?.id !== grant?.user.id || grant) user.value = grant?.user ?? null
    if (grant) {
      const delay = Math.max(expiryOf(grant.token) - Date.now() - REFRESH_BEFORE_MS, 0)
      timer = setTimeout(renew, Math.min(delay, LONGEST_TIMER_MS))
    }
  }

  /** Updates the account's name or email, and keeps the token. */
  function rename(account: Account) {
    if (user.value?.id === account.id) user.value = account
  }

  /** A connection failure does not log out: the token may still be valid, and the next attempt may work. */
  function renew(): Promise<void> {
    return refresh().catch(() => {
      timer = setTimeout(renew, RETRY_MS)
    })
  }

  /** Refreshes the token. Concurrent callers share one request, because each use of the cookie rotates it. */
  function refresh(): Promise<void> {
    const before = token
    underWay ??= refreshGrant()
      .then((grant) => {
        // A login, logout or password change in the meantime is newer than this response.
        if (token === before) adopt(grant)
      })
      .finally(() => {
        underWay = undefined
      })
    return underWay
  }

  /** Settles once the first refresh has succeeded or failed. */
  const restored = renew()

  return {
    user: readonly(user) as Readonly<Ref<Account | null>>,
    isAdmin: computed(() => user.value?.role === 'ADMIN'),
    /** An admin, or a staff member with at least one permission. */
    isStaff: computed(() => Boolean(user.value?.permissions.length)),
    can: (permission: Permission) => user.value?.permissions.includes(permission) ?? false,
    restored,
    adopt,
    rename,
    refresh,
    token: () => token,
    /** Whether the token has expired or is about to. */
    isStale: () => token !== null && expiryOf(token) - Date.now() < REFRESH_BEFORE_MS / 2,
  }
}

/** A token's expiry in milliseconds since 1970. It is used only to schedule the refresh. */
function expiryOf(token: string): number {
  const payload = token.split('.')[1] ?? ''
  const claims: unknown = JSON.parse(atob(payload.replaceAll('-', '+').replaceAll('_', '/')))
  const hasExpiry = typeof claims === 'object' && claims !== null && 'exp' in claims && typeof claims.exp === 'number'
  return hasExpiry ? (claims.exp as number) * 1000 : 0
}
