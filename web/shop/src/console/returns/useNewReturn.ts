import { shallowRef } from 'vue'
import type { VariablesOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import { combined } from '../parts/data/progress'
import { ApproveReturnMutation, ReceiveReturnMutation, RequestReturnMutation } from './documents'
import type { ConsoleReturn } from './steps'

type Goal = { status: 'APPROVED'; message: string | null } | { status: 'RECEIVED'; restock: boolean; locationId: string | null }

/**
 * Opens a return and takes it to a status. Only an expected return emails the customer: a received one leaves that to its
 * refund or exchange. After a failure, `advance` continues with the step that failed.
 */
export function useNewReturn() {
  const request = useAction(RequestReturnMutation)
  const approve = useAction(ApproveReturnMutation)
  const receive = useAction(ReceiveReturnMutation)
  const opened = shallowRef<ConsoleReturn | null>(null)
  const keep = (payload: { return: ConsoleReturn | null } | null) => (opened.value = payload?.return ?? opened.value)

  /** Returns the return once it has reached the goal, or else null. */
  async function advance(input: VariablesOf<typeof RequestReturnMutation>['input'], goal: Goal) {
    let latest = opened.value ?? keep(await request.run({ ...input, notifyCustomer: false }))
    if (latest?.status === 'REQUESTED') {
      const email = goal.status === 'APPROVED' ? { message: goal.message, notifyCustomer: true } : { notifyCustomer: false }
      latest = keep(await approve.run({ id: latest.id, ...email }))
    }
    if (latest?.status === 'APPROVED' && goal.status === 'RECEIVED') {
      latest = keep(await receive.run({ id: latest.id, restock: goal.restock, locationId: goal.locationId, notifyCustomer: false }))
    }
    return latest?.status === goal.status ? latest : null
  }

  return { opened, advance, ...combined(request, approve, receive) }
}
