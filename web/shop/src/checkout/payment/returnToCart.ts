import type { Client, CombinedError } from '@urql/core'
import { ReturnToCartMutation, UnpaidOrdersQuery } from '../documents'
import { isUnpaid } from './useUnpaidOrders'

/** The order of the last attempt, which may be half cancelled when the shopper tries again. */
let closing: string | undefined

/** Closes the payment page that the shopper has left, if there is one. After a fault, its cart may still reopen. */
export async function returnToCart(client: Client): Promise<{ isReopened?: boolean; fault?: CombinedError }> {
  const { data } = await client.query(UnpaidOrdersQuery, {}, { requestPolicy: 'network-only' })
  for (const { node } of data?.me?.orders.edges ?? []) {
    if (!isUnpaid(node) && node.id !== closing) continue
    closing = node.id
    const result = await client.mutation(ReturnToCartMutation, { input: { orderId: node.id } })
    if (result.error) return { fault: result.error }
    closing = undefined
    if (result.data?.returnToCart?.order?.status === 'CANCELLED') return { isReopened: true }
  }
  return {}
}
