import type { RouteLocationNormalized } from 'vue-router'
import type { Account } from '@/graphql/session'

const keyOf = (orderId: unknown) => `prost.link.${orderId}`

/** Keeps the token of an order's link while this tab is on the payment page. */
export const keepLinkToken = (orderId: string, token: string) => sessionStorage.setItem(keyOf(orderId), token)

/** The payment page returns to the owner's order page. Visitors who came by link, or are logged out, get the linked page instead. */
export function paymentReturn({ name, params, query }: Pick<RouteLocationNormalized, 'name' | 'params' | 'query'>, user: Account | null) {
  if (name !== 'order' || !query.payment) return
  const token = sessionStorage.getItem(keyOf(params.id))
  return token || !user ? { name: 'linked-order', params, query, hash: token ? `#token=${token}` : '' } : undefined
}
