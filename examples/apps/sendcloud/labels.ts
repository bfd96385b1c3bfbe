// Buying and voiding. The app stores nothing: Sendcloud keeps each attempt under the `external_reference_id` KEY-1, KEY-2 and so on.
import { env } from 'node:process'
import { announcement, optionOf, Refusal, refuseMethod, TEST_OPTION } from './announcement.ts'
import type { Problem, Sendcloud, Shipment } from './api.ts'
import type { BuyLabel, Purchase, Void } from './protocol.ts'
import { CANCELLED, hasLeft, watch } from './tracking.ts'

export const options = readOptions(env.SENDCLOUD_OPTIONS ?? '')

function readOptions(json: string) {
  try {
    const entries = Object.entries<string>(JSON.parse(json))
    if (entries.length && entries.every(([, code]) => code.includes(':'))) return new Map(entries)
  } catch (error) {
    console.error(`SENDCLOUD_OPTIONS: ${error}`)
  }
  throw new Error(`Set SENDCLOUD_OPTIONS to JSON such as {"Standard": "postnl:standard"}, where "*" stands for all other methods`)
}

const codeOf = ({ parcels: [parcel] }: Shipment) => parcel.status.code
const isCancelled = (shipment: Shipment) => CANCELLED.includes(codeOf(shipment))
const hasFailed = (shipment: Shipment) => codeOf(shipment) === 'ANNOUNCEMENT_FAILED' || (codeOf(shipment) === 'NO_LABEL' && !!shipment.errors?.length)

function explain(problems: Problem[] | undefined, otherwise: string) {
  const line = ({ detail, source }: Problem) => [source?.pointer?.replace(/[/_]/g, ' ').trim(), detail].filter(Boolean).join(': ')
  return `Sendcloud: ${problems?.map(line).join(' ') || otherwise}`
}

export async function buyLabel(sendcloud: Sendcloud, request: BuyLabel): Promise<Purchase> {
  // The lookup precedes all validation, because a key with a label returns it whatever the other fields say.
  const { attempts, next } = await attemptsOf(sendcloud, request)
  const earlier = attempts.find((it) => !hasFailed(it) && !isCancelled(it)) ?? attempts.find(isCancelled)
  if (earlier) return purchaseOf(sendcloud, earlier, request)
  try {
    // A test order needs an option too, so that a trial finds the missing ones.
    const option = request.serviceId ?? optionOf(request, options) ?? refuseMethod(request)
    // Concurrent requests choose the same id, so all but one get 409 with that one's shipment. None tries a further id.
    const body = { ...announcement(request, option), external_reference_id: next }
    const { status, data, errors } = await sendcloud.call<Shipment>('POST', '/shipments/announce', [400, 402, 403, 404, 409, 412, 422], body)
    if (status >= 400 && status !== 409) return { status: 'failed', message: explain(errors, `status ${status}`) }
    if (!data) throw new Error(`Sendcloud replied ${status} without the shipment ${next}`)
    return await purchaseOf(sendcloud, data, request)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return { status: 'failed', message: error.textIn(request.language) }
  }
}

/** Returns a key's shipments, and its first unused id. The order's list also finds those after a failed one that staff deleted. */
async function attemptsOf(sendcloud: Sendcloud, { key, orderNumber }: BuyLabel) {
  const attempts = (await sendcloud.shipments({ order_number: orderNumber })).filter((it) => it.external_reference_id?.startsWith(`${key}-`))
  for (let number = 1; ; number++) {
    const next = `${key}-${number}`
    const isNext = (shipment: Shipment) => shipment.external_reference_id === next
    if (attempts.some(isNext)) continue
    const found = (await sendcloud.shipments({ external_reference_id: next })).find(isNext)
    if (!found) return { attempts, next }
    attempts.push(found)
  }
}

async function purchaseOf(sendcloud: Sendcloud, shipment: Shipment, { callbackUrl, ...request }: BuyLabel): Promise<Purchase> {
  const [parcel] = shipment.parcels
  if (hasFailed(shipment)) return { status: 'failed', message: explain(shipment.errors, parcel.status.message) }
  if (isCancelled(shipment)) return { status: 'voided' }
  if (['ANNOUNCING', 'NO_LABEL'].includes(parcel.status.code)) throw new Error(`Shipment ${shipment.id} has no label yet`)
  watch(parcel, callbackUrl)
  const hasCustoms = parcel.documents?.some(({ document_type, type }) => /^(customs|commercial|cn23|cp71)/.test(document_type ?? type ?? ''))
  const [pdf, customsPdf] = await Promise.all([
    parcel.label_file || sendcloud.document(parcel, 'label'),
    hasCustoms ? sendcloud.document(parcel, 'customs-declaration') : null,
  ])
  // The label is paid for, so a missing number or an unusable link must not make the reply invalid.
  const tracking = {
    carrier: shipment.carrier?.name || shipment.carrier?.code || 'Sendcloud',
    number: parcel.tracking_number || String(parcel.id),
    url: parcel.tracking_url?.match(/^https:\/\/\S{1,492}$/)?.[0] ?? null,
  }
  // A merchant who stamps letters can use the free option for real orders too.
  const test = request.test && shipment.ship_with.properties.shipping_option_code === TEST_OPTION
  return { status: 'bought', reference: shipment.id, test, tracking, pdf, customsPdf }
}

/** A queued cancellation (202) counts as voided: Sendcloud completes it after 14 days, unless the label is used. */
export async function voidLabel(sendcloud: Sendcloud, id: string): Promise<Void> {
  // Sendcloud's documents do not promise to refuse a parcel in transit.
  const parcel = (await sendcloud.shipment(id))?.parcels[0]
  if (parcel && hasLeft(parcel)) return { status: 'refused', message: 'Sendcloud: The carrier already has this parcel.' }
  const { status, errors } = await sendcloud.call('POST', `/shipments/${encodeURIComponent(id)}/cancel`, [400, 404, 409])
  if (status < 300) return { status: 'voided' }
  // Sendcloud also rejects the repetition of a cancellation.
  const [shipment, message] = [await sendcloud.shipment(id), explain(errors, `status ${status}`)]
  return (shipment && isCancelled(shipment)) || /already (being )?cancelled/i.test(message) ? { status: 'voided' } : { status: 'refused', message }
}
