import type { ResultOf } from '@/graphql/tada'
import { isShippable } from '../orders/outcomes'
import type { ConsoleOrder } from '../orders/useOrders'
import { readInteger } from '../parts/forms/numbers'
import type { LabelFields } from './documents'

export type Label = ResultOf<typeof LabelFields>

export const isInProgress = ({ status }: Label) => status === 'PENDING' || status === 'VOIDING'

/** Whether the purchase ended without a parcel. The label is voided if the order changed meanwhile. */
export const hasFailed = ({ status, fulfillmentId }: Label) => status === 'FAILED' || (status === 'VOIDED' && !fulfillmentId)

export const isPrintable = ({ status, printable, fulfillmentId }: Label) => status === 'BOUGHT' && printable && fulfillmentId !== null

export const readWeightGrams = (text: string) => readInteger(text, 1, 1_000_000)

/** The labels of an order that staff should know of, each with the key of its notice. */
export function noticesOf(order: Pick<ConsoleOrder, 'status' | 'fulfillmentStatus' | 'labels' | 'fulfillments'>) {
  function kindOf(label: Label) {
    const parcel = order.fulfillments.find(({ id }) => id === label.fulfillmentId)
    const isUsed = parcel && (!parcel.cancelledAt || parcel.deliveryStatus)
    if (label.needsAttention && isUsed) return parcel.deliveryStatus === 'RETURNED' ? 'RETURNED' : 'PROBLEM'
    if (isInProgress(label)) return label.status
    if (label.needsAttention) return 'UNUSED'
    return hasFailed(label) && label === order.labels?.at(-1) && isShippable(order) ? 'FAILED' : null
  }
  return (order.labels ?? []).map((label) => ({ label, kind: kindOf(label) })).filter(({ kind }) => kind)
}
