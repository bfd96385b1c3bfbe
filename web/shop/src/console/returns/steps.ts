import type { Permission } from '@/graphql/session'
import type { ResultOf } from '@/graphql/tada'
import { withItems } from '@/orders/current'
import type { ConsoleOrder } from '../orders/useOrders'
import type { ReturnFields } from './documents'

export type ConsoleReturn = ResultOf<typeof ReturnFields>
export type Step = 'approve' | 'decline' | 'receive' | 'refund' | 'exchange' | 'close'

export const RETURN_STATUSES = ['REQUESTED', 'APPROVED', 'RECEIVED', 'CLOSED', 'DECLINED'] as const

/** What staff can do with a return in each status. The usual step comes first. */
const STEPS: Record<ConsoleReturn['status'], readonly Step[]> = {
  REQUESTED: ['approve', 'decline'],
  APPROVED: ['receive', 'close'],
  RECEIVED: ['refund', 'exchange', 'close'],
  CLOSED: [],
  DECLINED: [],
}

/** The next steps that the user may take. Approving a withdrawal refunds the order's unshipped units. */
export function stepsOf(
  { status, withdrawalId }: Pick<ConsoleReturn, 'status' | 'withdrawalId'>,
  hasUnshippedUnits: boolean,
  can: (permission: Permission) => boolean,
): Step[] {
  return STEPS[status].filter((step) => {
    if (step === 'refund') return can('REFUNDS_WRITE')
    const refunds = step === 'exchange' || (step === 'approve' && withdrawalId !== null && hasUnshippedUnits)
    return can('ORDERS_WRITE') && (!refunds || can('REFUNDS_WRITE'))
  })
}

/** The names of the variants that the customer wants in exchange; empty if they want a refund. */
export const wantedNames = ({ items }: Pick<ConsoleReturn, 'items'>) => items.flatMap((item) => item.exchangeName ?? []).join(', ')

/** Whether a return is a withdrawal that brings back all the goods that the customer still has. */
export function withdrawsAll({ current, items }: Pick<ConsoleOrder, 'current' | 'items'>, request: ConsoleReturn) {
  const received = (id: string) => request.items.find(({ itemId }) => itemId === id)?.receivedQuantity ?? 0
  return Boolean(request.withdrawalId) && withItems(current.items, items).every((line) => !line.requiresShipping || line.quantity <= received(line.id))
}
