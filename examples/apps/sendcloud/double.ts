// Runs the app against an in-memory simulation of Sendcloud, with a page that moves parcels. It needs no account and no network.
import { createHmac, randomInt, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { env } from 'node:process'
import { text } from 'node:stream/consumers'
import type { announcement } from './announcement.ts'
import type { Parcel, Shipment, ShippingOption } from './api.ts'

type Announcement = ReturnType<typeof announcement> & { external_reference_id: string }
type Stored = Omit<Announcement, 'parcels'> & Shipment
type Reply = [status: number, body: object]

const KEYS = { SENDCLOUD_PUBLIC_KEY: 'public', SENDCLOUD_SECRET_KEY: 'secret', SENDCLOUD_WEBHOOK_KEY: 'secret' }
/** The statuses that the page offers after each one. */
const NEXT: Record<string, string[]> = {
  READY_TO_SEND: ['SHIPMENT_ON_ROUTE'],
  SHIPMENT_ON_ROUTE: ['DELIVERED', 'AWAITING_CUSTOMER_PICKUP', 'UNDELIVERABLE'],
  AWAITING_CUSTOMER_PICKUP: ['COLLECTED_BY_CUSTOMER', 'RETURNED_TO_SENDER'],
  UNDELIVERABLE: ['SHIPMENT_ON_ROUTE', 'RETURNED_TO_SENDER'],
}

export const shipments: Stored[] = []

const words = (code: string) => code.charAt(0) + code.slice(1).toLowerCase().replaceAll('_', ' ')
const stateOf = (code: string) => ({ status: { code, message: words(code) }, updated_at: new Date().toISOString() })
const refusal = (status: number, code: string, detail: string, pointer?: string): Reply => [status, { errors: [{ status: String(status), code, detail, source: { pointer } }] }]

/** A PDF with one A6 page for a label, or one A4 page for customs. */
function pdf({ order_number, to_address: to, parcels: [parcel] }: Stored, type: string) {
  const address = [to.name, `${to.address_line_1} ${to.house_number ?? ''}`, to.address_line_2, `${to.postal_code} ${to.city}`, to.country_code]
  const lines = [`Simulated ${type}`, `Order ${order_number}`, ...address, parcel.tracking_number].filter(Boolean)
  const content = `BT /F 14 Tf 20 TL 20 390 Td ${lines.map((line) => `(${String(line).replace(/[^ -ÿ]/g, '?').replace(/[\\()]/g, '\\$&')}) '`).join(' ')} ET`
  const objects = [
    '<</Type/Catalog/Pages 2 0 R>>',
    '<</Type/Pages/Kids[3 0 R]/Count 1>>',
    `<</Type/Page/Parent 2 0 R/MediaBox[0 0 ${type === 'label' ? '298 420' : '595 842'}]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>>`,
    `<</Length ${content.length}>>\nstream\n${content}\nendstream`,
    '<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding>>',
  ]
  let [file, table] = ['%PDF-1.4\n', '0000000000 65535 f \n']
  for (const [index, object] of objects.entries()) {
    table += `${String(file.length).padStart(10, '0')} 00000 n \n`
    file += `${index + 1} 0 obj\n${object}\nendobj\n`
  }
  return Buffer.from(`${file}xref\n0 6\n${table}trailer\n<</Size 6/Root 1 0 R>>\nstartxref\n${file.length}\n%%EOF\n`, 'latin1')
}

function announce(input: Announcement): Reply {
  const { to_address: to, customs_information, ship_with } = input
  // Validation comes first, which exposes an app that relies on the 409 to find a label.
  const required = ['name', 'address_line_1', 'postal_code', 'city', 'house_number'] as const
  const missing = required.find((field) => !to[field] && (field !== 'house_number' || !['GB', 'IE'].includes(to.country_code)))
  if (missing) return refusal(400, 'required', 'This field is required.', `/to_address/${missing}`)
  const known = shipments.find((it) => it.external_reference_id === input.external_reference_id)
  if (known) return [409, { data: known }]

  const [id, fails, carrier] = [randomInt(1e8, 1e9), to.city === 'Nowhere', ship_with.properties.shipping_option_code.replace(/:.*/, '')]
  const types = fails ? [] : ['label', ...(customs_information ? ['customs-declaration'] : [])]
  const parcel: Parcel = {
    ...input.parcels[0],
    ...stateOf(fails ? 'ANNOUNCEMENT_FAILED' : 'READY_TO_SEND'),
    id,
    tracking_number: `SIM${id}`,
    tracking_url: `https://tracking.example/SIM${id}`,
    documents: types.map((document_type) => ({ document_type })),
  }
  const errors = fails ? [{ status: '400', code: 'parcel_announcement_error', detail: 'The city does not match the postal code.' }] : []
  const shipment: Stored = { ...input, id: randomUUID(), carrier: { code: carrier, name: words(carrier.toUpperCase()) }, parcels: [parcel], errors }
  shipments.push(shipment)
  if (to.city === 'Timeout') return refusal(504, 'invalid', 'The label was bought, and its response was lost.')
  return [201, { data: { ...shipment, parcels: [{ ...parcel, label_file: fails ? null : pdf(shipment, 'label').toString('base64') }] } }]
}

/** Prices rise with each started kilogram. Like a merchant's own contract, the freight option has none. */
function shippingOptions({ parcels, calculate_quotes }: Pick<Announcement, 'parcels'> & { calculate_quotes?: boolean }): Reply {
  const kilograms = Math.ceil(Number(parcels[0]?.weight.value))
  const option = (code: string, name: string, cents: number | null, is_service_point_required = false): ShippingOption => {
    const quotes = cents && calculate_quotes ? [{ price: { total: { value: ((cents + 60 * kilograms) / 100).toFixed(2), currency: 'EUR' } } }] : null
    return { code, name, requirements: { is_service_point_required }, quotes }
  }
  const parcelOptions = [option('dhl:express', 'DHL Express', 1190), option('dpd:classic', 'DPD Classic', 480), option('postnl:standard', 'PostNL Standard', 565), option('postnl:pakjegemak', 'PostNL Service Point', 400, true)]
  return [200, { data: [option('dhl:freight', 'DHL Freight', null), ...(kilograms > 30 ? [] : parcelOptions)] }]
}

function cancel({ to_address, parcels: [parcel] }: Stored): Reply {
  if (parcel.status.code.startsWith('CANCEL')) return refusal(409, 'invalid', 'This shipment is already being cancelled.')
  if (parcel.status.code !== 'READY_TO_SEND') return refusal(409, 'invalid', 'The carrier already has this parcel.')
  const isQueued = to_address.city === 'Queue'
  Object.assign(parcel, stateOf(isQueued ? 'CANCELLING' : 'CANCELLED'))
  return [isQueued ? 202 : 200, { data: { status: isQueued ? 'queued' : 'cancelled', message: parcel.status.message } }]
}

function api(route: string, shipment: Stored | undefined, query: URLSearchParams, body: string): Reply {
  const matches = (it: Stored) => (['order_number', 'external_reference_id'] as const).every((name) => !query.has(name) || query.get(name) === it[name])
  if (route === 'POST /shipments/announce') return announce(JSON.parse(body))
  if (route === 'POST /shipping-options') return shippingOptions(JSON.parse(body))
  if (route === 'GET /shipments') return [200, { data: shipments.filter(matches) }]
  if (shipment && route === 'GET /shipments/ID') return [200, { data: shipment }]
  if (shipment && route === 'POST /shipments/ID/cancel') return cancel(shipment)
  return refusal(404, 'not_found', 'Not found')
}

async function move(parcel: Parcel, code: string) {
  Object.assign(parcel, stateOf(code))
  const { id, tracking_number, status } = parcel
  const body = JSON.stringify({ action: 'parcel_status_changed', timestamp: Date.now(), parcel: { id, tracking_number, status: { message: status.message } } })
  const headers = { 'content-type': 'application/json', 'sendcloud-signature': createHmac('sha256', KEYS.SENDCLOUD_WEBHOOK_KEY).update(body).digest('hex') }
  const response = await fetch(app.origin, { method: 'POST', headers, body })
  if (!response.ok) console.error(`The webhook for ${tracking_number} got status ${response.status}`)
}

function page() {
  const cell = (value = '') => `<td>${value.replace(/[&<]/g, (char) => `&#${char.charCodeAt(0)};`)}`
  const rows = shipments.toReversed().map(({ id, order_number, to_address, parcels: [{ tracking_number, status }] }) => {
    const buttons = (NEXT[status.code] ?? []).map((code) => `<button name="status" value="${code}">${words(code)}</button>`)
    const cells = [order_number, to_address.name, tracking_number, status.message].map((value) => cell(value))
    return `<tr>${cells.join('')}<td><form method="post" action="/move/${id}">${buttons.join(' ')}</form>`
  })
  return `<!doctype html><html lang="en"><meta charset="utf-8"><title>Sendcloud simulation</title><link rel="icon" href="data:,"><h1>Simulated parcels</h1>
    <table cellpadding="6"><tr align="left"><th>Order<th>Recipient<th>Tracking number<th>Status<th>Move to${rows.join('')}</table>`
}

async function serve(request: IncomingMessage, response: ServerResponse) {
  const [body, { pathname, searchParams }] = [await text(request), new URL(request.url ?? '', origin)]
  const [, , id, , type = ''] = pathname.split('/')
  const shipment = shipments.find((it) => it.id === id || String(it.parcels[0].id) === id)
  const route = `${request.method} ${shipment ? pathname.replace(`/${id}`, '/ID') : pathname}`
  if (route === 'GET /') return response.writeHead(200, { 'content-type': 'text/html' }).end(page())
  if (shipment && route === 'POST /move/ID') {
    await move(shipment.parcels[0], new URLSearchParams(body).get('status') ?? 'DELIVERED')
    return response.writeHead(303, { location: '/' }).end()
  }
  if (request.headers.authorization !== `Basic ${btoa(`${KEYS.SENDCLOUD_PUBLIC_KEY}:${KEYS.SENDCLOUD_SECRET_KEY}`)}`) return response.writeHead(401).end()
  if (route === `GET /parcels/ID/documents/${type}` && shipment?.parcels[0].documents?.some((it) => it.document_type === type)) {
    return response.writeHead(200, { 'content-type': 'application/pdf' }).end(pdf(shipment, type))
  }
  const [status, reply] = api(route, shipment, searchParams, body)
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(reply))
}

export const server = createServer((request, response) => serve(request, response).catch((error) => response.writeHead(500).end(String(error))))
await once(server.listen(Number(env.SIMULATION_PORT ?? 4301), '127.0.0.1'), 'listening')
export const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
console.log(`simulated parcels: ${origin}/`)

Object.assign(env, KEYS, { SENDCLOUD_API_URL: origin, SENDCLOUD_OPTIONS: env.SENDCLOUD_OPTIONS ?? '{"*": "postnl:standard"}' })
export const app = await import('./main.ts')
