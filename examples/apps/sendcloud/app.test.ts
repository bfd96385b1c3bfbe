// The app against the simulation, in one process and without a shop.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { env } from 'node:process'
import { after, test } from 'node:test'
import { Webhook } from 'standardwebhooks'
import type { Address, BuyLabel, Quote } from './protocol.ts'
import { splitStreet } from './street.ts'

const APP_SECRET = `whsec_${btoa(randomUUID())}`
const SENDCLOUD_OPTIONS = JSON.stringify({ Standard: 'postnl:standard', 'express-id': 'dhl:express' })
Object.assign(env, { APP_SECRET, SENDCLOUD_OPTIONS, PORT: '0', SIMULATION_PORT: '0' })
const { app, origin, server, shipments } = await import('./double.ts')

const callbacks: unknown[] = []
const shop = createServer((request, response) => response.end(void callbacks.push(request.url)))
await once(shop.listen(0, '127.0.0.1'), 'listening')
after(() => [shop, app.server, server].forEach((it) => it.close().closeAllConnections()))

async function send(type: string, data: object) {
  const [id, at, body] = [randomUUID(), new Date(), JSON.stringify({ type, data })]
  const headers = { 'webhook-id': id, 'webhook-timestamp': String(Math.floor(+at / 1000)), 'webhook-signature': new Webhook(APP_SECRET).sign(id, at, body) }
  const response = await fetch(app.origin, { method: 'POST', headers, body })
  return response.ok ? response.json() : { status: response.status }
}

const home: Address = { countryCode: 'DE', fullName: 'Ada Ohm', company: null, line1: 'Am Hof 1', line2: null, postalCode: '50667', city: 'Köln', regionCode: null, phone: null }
const mug = { name: 'Mug', sku: null, quantity: 2, unitValue: { amount: '9.50', currencyCode: 'EUR' }, weightGrams: 400, tariffCode: '691200', originCountry: 'PT' }
const to = (changes: Partial<Address>) => ({ recipient: { ...home, ...changes } })

/** Returns the requests of a new key. */
function label() {
  const key = randomUUID()
  const callbackUrl = `http://127.0.0.1:${(shop.address() as AddressInfo).port}/${key}`
  const method = { shippingMethodId: null, shippingMethodName: 'Standard', shippingOptionId: null }
  const parcel = { sender: home, recipient: home, weightGrams: 950, items: [mug], needsCustoms: false, amountToCollect: null }
  const request: BuyLabel = { key, test: false, orderNumber: 'P-1001', language: 'en', email: 'ada@example.com', callbackUrl, ...method, ...parcel }
  const attempts = () => shipments.filter((it) => it.external_reference_id.startsWith(key))
  return {
    key,
    attempts,
    buy: (changes: Partial<BuyLabel> = {}) => send('label.buy', { ...request, ...changes }),
    quote: (changes: Partial<BuyLabel> = {}) => send('label.quote', { ...request, ...changes }),
    ask: (type: string) => send(type, { key, reference: attempts().at(-1)?.id, callbackUrl }),
    move: (status: string) => fetch(`${origin}/move/${attempts().at(-1)?.id}`, { method: 'POST', body: new URLSearchParams({ status }) }),
  }
}

test('finds the house number', () => {
  const cases = {
    'DE|Hauptstr.12a|': 'Hauptstr.|12a|',
    'DE|Am Hof  12 a|c/o Ohm': 'Am Hof|12 a|c/o Ohm',
    'DE|Am Hof 5 Hinterhaus|': 'Am Hof|5|Hinterhaus',
    'DE|Straße des 17. Juni 135-137|': 'Straße des 17. Juni|135-137|',
    'DE|Straße des 17. Juni|': 'Straße des 17. Juni||',
    'DE|Probeweg 1 1/3|': 'Probeweg|1 1/3|',
    'DE|Am Hof 12 1/2 a|': 'Am Hof|12 1/2 a|',
    'DE|Am Hof 12½|': 'Am Hof|12½|',
    'US|350 1/2 Elm Street|': 'Elm Street|350 1/2|',
    'DE|Q7 24|': 'Q7|24|',
    'DE|12 Main Street|': 'Main Street|12|',
    'DE|Am Hof|Nr. 7b': 'Am Hof|7b|',
    'DE|c/o Ohm|Am Hof 1': 'Am Hof|1|c/o Ohm',
    'DE|Am Hof|Wohnung 3': 'Am Hof||Wohnung 3',
    'AT|Ringstraße 12/3/14|': 'Ringstraße|12/3/14|',
    'NL|2e Kruisstraat 10 hs|': '2e Kruisstraat|10 hs|',
    'NL|2e Kruisstraat|': '2e Kruisstraat||',
    'NL|Plein 1945 12|': 'Plein 1945|12|',
    'BE|Wetstraat 16 bus 3|': 'Wetstraat|16|bus 3',
    'IT|Via 4 Novembre, 12|': 'Via 4 Novembre|12|',
    'ES|Calle Mayor 5, 3º B|': 'Calle Mayor|5|3º B',
    'FR|12 bis, rue du 8 Mai 1945|': 'rue du 8 Mai 1945|12 bis|',
    'GB|Flat 2, 10 High Street|': 'High Street|10|Flat 2',
    'GB|Flat 2|221B Baker Street': 'Baker Street|221B|Flat 2',
    'GB|Rose Cottage|Mill Lane': 'Rose Cottage||Mill Lane',
    'US|350 W 5th Avenue|Apt 4': 'W 5th Avenue|350|Apt 4',
  }
  for (const [input, expected] of Object.entries(cases)) {
    const [countryCode = '', line1 = '', line2 = ''] = input.split('|')
    assert.equal(Object.values(splitStreet({ countryCode, line1, line2 })).join('|'), expected)
  }
})

test('a key buys once, whatever its repetitions say', async () => {
  const { buy, attempts } = label()
  const [first, ...others] = await Promise.all([buy(), buy(), buy()])
  others.push(await buy({ ...to({ line1: null }), orderNumber: 'P-2', shippingMethodName: 'Deleted' }))
  assert.deepEqual([first.status, first.test, first.customsPdf, attempts().length], ['bought', false, null, 1])
  assert.match(atob(first.pdf), /^%PDF-.*Order P-1001/s)
  for (const other of others) assert.deepEqual(other, first)
})

test('a lost response is unknown, and the repetition finds the label', async () => {
  const { buy, attempts } = label()
  assert.equal((await buy(to({ city: 'Timeout' }))).status, 500)
  assert.deepEqual([(await buy(to({ city: 'Timeout' }))).status, attempts().length], ['bought', 1])
})

test('a failed announcement can be corrected, and deleted in Sendcloud', async () => {
  const { buy, attempts } = label()
  assert.deepEqual(await buy(to({ city: 'Nowhere' })), { status: 'failed', message: 'Sendcloud: The city does not match the postal code.' })
  const [first, second] = await Promise.all([buy(), buy()])
  assert.deepEqual([first.status, second, attempts().length], ['bought', first, 2])
  shipments.splice(shipments.findIndex((it) => it === attempts()[0]), 1)
  assert.deepEqual([await buy(), attempts().length], [first, 1])
})

test('a refusal says what to correct, and buys nothing', async () => {
  const { buy, attempts } = label()
  const cases: [Partial<BuyLabel>, RegExp][] = [
    [to({ line1: 'Am Hof' }), /shipping address has no house number/],
    [{ sender: { ...home, line1: 'Am Hof' }, language: 'de' }, /Absenderadresse fehlt die Hausnummer/],
    [to({ countryCode: 'FR', line1: 'Rue Haute' }), /to address house number: This field is required/],
    [{ shippingMethodName: 'Island' }, /Add "Island" to the app's SENDCLOUD_OPTIONS/],
    [{ amountToCollect: mug.unitValue }, /cash on delivery/],
    [{ needsCustoms: true, items: [{ ...mug, tariffCode: null }] }, /tariff code and origin of "Mug"/],
  ]
  for (const [changes, message] of cases) assert.match((await buy(changes)).message, message)
  assert.deepEqual(attempts(), [])
})

test("the method's id precedes its name, and a test order gets the free letter", async () => {
  for (const [test, option] of [[false, 'dhl:express'], [true, 'sendcloud:letter']] as const) {
    const { buy, attempts } = label()
    assert.equal((await buy({ test, shippingMethodId: 'express-id' })).test, test)
    assert.equal(attempts()[0]?.ship_with.properties.shipping_option_code, option)
  }
})

test('an export declares its items, and has customs documents', async () => {
  const { buy, attempts } = label()
  const { customsPdf } = await buy({ ...to({ countryCode: 'US', regionCode: 'NY' }), needsCustoms: true })
  assert.match(atob(customsPdf), /customs-declaration/)
  assert.equal(attempts()[0]?.to_address.state_province_code, 'US-NY')
  assert.match(JSON.stringify(attempts()), /"quantity":2,"weight":{"value":0.4,"unit":"kg"},"price":{"value":"9.50","currency":"EUR"},"hs_code":"691200"/)
})

test('a parcel from Great Britain to Northern Ireland lists its items', async () => {
  const sender = { ...home, countryCode: 'GB', postalCode: 'SW1A 1AA' }
  for (const [postalCode, isListed] of [['BT1 1AA', true], ['B1 1AA', false]] as const) {
    const { buy, attempts } = label()
    await buy({ ...to({ countryCode: 'GB', postalCode }), sender, items: [{ ...mug, weightGrams: null, tariffCode: null }] })
    assert.equal(JSON.stringify(attempts()).includes('"quantity":2,"weight":{"value":0.475,"unit":"kg"},"price":{"value":"9.50"'), isListed)
  }
})

test('a label is voided at once or from the queue, until the carrier has it', async () => {
  for (const city of ['Köln', 'Queue']) {
    const { buy, ask } = label()
    await buy(to({ city }))
    for (const reply of [await ask('label.void'), await ask('label.void'), await buy()]) assert.deepEqual(reply, { status: 'voided' })
  }
  const { buy, ask, move } = label()
  await buy()
  await move('SORTED')
  assert.deepEqual(await ask('label.void'), { status: 'refused', message: 'Sendcloud: The carrier already has this parcel.' })
})

test('quotes the options for home delivery, and buys the chosen one', async () => {
  const { quote, buy, attempts } = label()
  const { services, defaultServiceId }: Quote = await quote()
  assert.deepEqual(services.map(({ id, price }) => `${id} ${price?.amount}`), ['postnl:standard 6.25', 'dpd:classic 5.40', 'dhl:express 12.50', 'dhl:freight undefined'])
  assert.deepEqual([defaultServiceId, attempts().length], ['postnl:standard', 0])
  assert.deepEqual(await quote({ weightGrams: 40_000 }), { services: [{ id: 'dhl:freight', name: 'DHL Freight', price: null }] })
  assert.match((await quote(to({ line1: 'Am Hof' }))).message, /no house number/)
  await buy({ shippingMethodName: 'Unknown', serviceId: 'dpd:classic' })
  assert.equal(attempts()[0]?.ship_with.properties.shipping_option_code, 'dpd:classic')
})

test('a signed webhook calls the shop, which reads the status', async () => {
  const { key, buy, ask, move, attempts } = label()
  await buy()
  const body = JSON.stringify({ action: 'parcel_status_changed', parcel: attempts()[0]?.parcels[0] })
  for (const signature of ['', 'wrong', '00'.repeat(32)]) {
    assert.equal((await fetch(app.origin, { method: 'POST', headers: { 'sendcloud-signature': signature }, body })).status, 401)
  }
  const steps = { ANNOUNCED: 'pending', SORTED: 'in_transit', AWAITING_CUSTOMER_PICKUP: 'ready_for_pickup', CANCELLED: 'problem', RETURNED_TO_SENDER: 'returned', COLLECTED_BY_CUSTOMER: 'delivered' }
  for (const [code, expected] of Object.entries(steps)) {
    await move(code)
    assert.equal((await ask('tracking.read')).status, expected)
  }
  assert.equal(callbacks.filter((path) => path === `/${key}`).length, Object.keys(steps).length)
})
