import { stringifyDocument } from '@urql/core'
import type { ResultOf } from '@/graphql/tada'
import type { Grant, Refresh } from '@/graphql/session'
import { useCartId } from '@/cart/useCartId'
import { ACCOUNT_HINT } from '@/firstScreen/shared'
import { RefreshMutation } from './documents'
import { forgetOthers } from './enteredData'
import { forgetGuestCart } from './handover'

interface RefreshResponse {
  data?: ResultOf<typeof RefreshMutation>
  errors?: readonly object[]
}

/**
 * Requests a new access token with the HttpOnly refresh cookie. Returns null if there is no session, and throws if the
 * request fails. Several tabs may call this at once.
 */
export const refreshByCookie: Refresh = async (): Promise<Grant | null> => {
  const response = await fetch('/graphql', {
    method: 'POST',
    headers: { ...ACCOUNT_HINT, 'Content-Type': 'application/json', Accept: 'application/graphql-response+json' },
    body: JSON.stringify({
      query: stringifyDocument(RefreshMutation),
      variables: { input: { cartId: useCartId().value } },
    }),
  })
  const { data, errors } = (await response.json()) as RefreshResponse
  if (!data) throw new Error(`the session could not be refreshed: ${response.status}`)
  const { user, token, userErrors } = data.refreshSession
  if (!user || !token) {
    // The checkout needs no login, and would show the address of a session that has ended.
    forgetOthers()
    return null
  }
  forgetGuestCart(userErrors, errors)
  return { user, token }
}
