import { shallowRef } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useErrorText } from '@/ui/useErrorText'
import { ShipOrdersMutation } from './documents'
import { expectedStamp } from './printedAddresses'

/** An order to ship, with the fingerprint of the address that was shown. */
export interface Shipment {
  id: string
  number: string
  addressStamp: string | null
  shippingMethod?: { pickup: boolean } | null
}

/** Marks orders as shipped, in one request. Each succeeds or fails alone. */
export function useShipments() {
  const textOf = useErrorText('console')
  const { run: send, pending, userErrors, fault } = useAction(ShipOrdersMutation)
  /** Each order's result, once there is a response. `reason` says why it was not shipped. */
  const results = shallowRef<readonly { id: string; number: string; reason: string | null }[] | null>(null)

  /** `numbers` has the tracking numbers at `carrier`, by order id. */
  async function run(orders: readonly Shipment[], carrier = '', numbers: Readonly<Record<string, string>> = {}) {
    const payload = await send({
      orders: orders.map((order) => {
        const number = numbers[order.id]?.trim()
        return { orderId: order.id, tracking: number ? { carrier: carrier.trim(), number } : null, expectedAddressStamp: expectedStamp(order) }
      }),
    })
    if (!payload) return
    results.value = orders.map(({ id, number }) => {
      const error = payload.results.find(({ orderId }) => orderId === id)?.userErrors[0]
      return { id, number, reason: error ? textOf(error) : null }
    })
  }

  return { run, results, pending, userErrors, fault }
}
