// A parcel's status, and the webhook that makes the shop ask for it.
import { createHmac, timingSafeEqual } from 'node:crypto'
import { WEBHOOK_KEY, type Parcel, type Sendcloud } from './api.ts'
import type { Progress, ReadTracking, TrackingReport } from './protocol.ts'

const MAX_WATCHED_PARCELS = 100_000
const CALLBACK_TIMEOUT_MS = 5000

export const CANCELLED = ['CANCELLING', 'CANCELLING_UPSTREAM', 'CANCELLED', 'CANCELLED_UPSTREAM']
const CODES: Record<Progress, string[]> = {
  pending: ['NO_LABEL', 'ANNOUNCING', 'READY_TO_SEND', 'ANNOUNCED', 'ANNOUNCED_UNCOLLECTED', 'UNKNOWN'],
  in_transit: [
    ...['PICKED_UP_BY_DRIVER', 'TO_SORTING', 'AT_SORTING_CENTRE', 'SORTING', 'SORTED', 'UNSORTED', 'AT_CUSTOMS', 'DELAYED'],
    ...['SHIPMENT_ON_ROUTE', 'DRIVER_ON_ROUTE', 'DELIVERY_METHOD_CHANGED', 'DELIVERY_DATE_CHANGED', 'DELIVERY_ADDRESS_CHANGED'],
    // After a failed attempt the carrier tries again or uses a parcel shop, so staff have nothing to do.
    'DELIVERY_FAILED',
  ],
  ready_for_pickup: ['AWAITING_CUSTOMER_PICKUP'],
  delivered: ['DELIVERED', 'COLLECTED_BY_CUSTOMER'],
  // The shop does not track a label that it voided, so a cancelled one was cancelled in Sendcloud.
  problem: ['UNDELIVERABLE', 'ADDRESS_INVALID', 'REFUSED_BY_RECIPIENT', 'COLLECT_ERROR', 'EXCEPTION', 'ANNOUNCEMENT_FAILED', 'CANCELLATION_FAILED', ...CANCELLED],
  returned: ['RETURNED_TO_SENDER'],
}

export const hasLeft = ({ status }: Parcel) => [CODES.in_transit, CODES.ready_for_pickup, CODES.delivered, CODES.returned].flat().includes(status.code)

/** Callback URLs by parcel. After a restart, the shop's polls fill it again within two hours. */
const callbacks = new Map<unknown, string>()

export function watch({ id }: Parcel, callbackUrl: string | null) {
  callbacks.delete(id)
  if (callbackUrl) callbacks.set(id, callbackUrl)
  if (callbacks.size > MAX_WATCHED_PARCELS) callbacks.delete(callbacks.keys().next().value)
}

/** Reads the shipment, because its statuses are a fixed list, unlike the codes of Sendcloud's tracking events. */
export async function readTracking(sendcloud: Sendcloud, { reference, callbackUrl }: ReadTracking): Promise<TrackingReport> {
  const parcel = (await sendcloud.shipment(reference))?.parcels[0]
  if (!parcel) return { status: 'pending', message: 'Sendcloud does not know this shipment.' }
  watch(parcel, callbackUrl)
  const status = (Object.keys(CODES) as Progress[]).find((progress) => CODES[progress].includes(parcel.status.code))
  if (!status) console.error(`Shipment ${reference} has the unknown status ${parcel.status.code}`)
  // Some of Sendcloud's times have no offset.
  const at = parcel.updated_at.replace(/T[\d:.]+$/, '$&Z')
  return { status: status ?? 'pending', at, message: parcel.status.message }
}

/** Returns the response's status. The body only selects a callback, so a late or replayed webhook is harmless. */
export async function receiveWebhook(body: Buffer, signature: string) {
  const [given, expected] = [Buffer.from(signature, 'hex'), createHmac('sha256', WEBHOOK_KEY).update(body).digest()]
  if (given.length !== expected.length || !timingSafeEqual(given, expected)) return 401
  const url = callbacks.get((JSON.parse(String(body)) as { parcel?: { id?: number } }).parcel?.id)
  if (!url) return 200
  const { status } = await fetch(url, { method: 'POST', signal: AbortSignal.timeout(CALLBACK_TIMEOUT_MS) })
  // After an error, Sendcloud sends the webhook again.
  return status === 429 || status >= 500 ? 502 : 200
}
