import { onScopeDispose, ref, shallowRef } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useReason } from '../products/useReason'
import { ShipOrderMutation } from './documents'
import { expectedStamp } from './printedAddresses'

/** An order that is packed, and where it goes as far as is shown. */
export interface Shipment {
  id: string
  number: string
  addressStamp: string | null
}

/** Marks orders as shipped, one after the other. One that is refused keeps no other from its turn. */
export function useShipments() {
  const reasonOf = useReason()
  const shipment = useAction(ShipOrderMutation)

  const state = ref<'ready' | 'running' | 'stopping' | 'done'>('ready')
  const done = ref(0)
  const failures = shallowRef<readonly { id: string; number: string; reason: string }[]>([])

  async function run(orders: readonly Shipment[]) {
    state.value = 'running'
    for (const order of orders) {
      if (state.value !== 'running') break
      const { id, number } = order
      const isShipped = await shipment.run({ id, expectedAddressStamp: expectedStamp(order) })
      const reason = isShipped ? null : reasonOf(shipment)
      if (reason) failures.value = [...failures.value, { id, number, reason }]
      done.value += 1
    }
    state.value = 'done'
  }

  const stop = () => (state.value = 'stopping')
  // Nobody could see or stop it any more.
  onScopeDispose(stop)

  return { state, done, failures, run, stop }
}
