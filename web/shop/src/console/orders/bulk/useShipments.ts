import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { useErrorText } from '@/ui/useErrorText'
import { expectedStamp } from '../printedAddresses'
import { batchesOf } from './batches'
import { ShipOrdersMutation } from './documents'

export interface Shipment {
  id: string
  /** The fingerprint of the address, if it was loaded. */
  addressStamp: string | null
  tracking: { carrier: string; number: string; url?: string | null } | null
}

/** Marks orders as shipped, in batches. Each succeeds or fails alone. */
export function useShipments() {
  const { t } = useI18n()
  const textOf = useErrorText('console')
  const { run: send, pending, userErrors, fault } = useAction(ShipOrdersMutation)
  /** The results so far, by order id. */
  const results = reactive(new Map<string, { text: string; tone: 'good' | 'bad' }>())

  /** Stops at a request that fails. The next call resumes there, with the same idempotency key. */
  async function run(shipments: readonly Shipment[], locationId?: string | null) {
    for (const batch of batchesOf(shipments.filter(({ id }) => !results.has(id)))) {
      const payload = await send({ locationId, orders: batch.map((order) => ({ orderId: order.id, tracking: order.tracking, expectedAddressStamp: expectedStamp(order) })) })
      if (!payload) return
      for (const { orderId, userErrors: [error] } of payload.results) {
        results.set(orderId, error ? { text: textOf(error), tone: 'bad' } : { text: t('consoleOrders.shipped'), tone: 'good' })
      }
    }
  }

  const shippedCount = computed(() => [...results.values()].filter(({ tone }) => tone === 'good').length)
  return { run, results, shippedCount, pending, userErrors, fault }
}
