// Runs the app against an in-memory double of Mollie's API and payment page. It needs no account and no network.
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import http, { type IncomingMessage, type ServerResponse } from 'node:http'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import { env } from 'node:process'
import { text } from 'node:stream/consumers'

type Amount = { value: string; currency: string }
type NewRefund = { amount: Amount; metadata?: unknown }
type NewPayment = { amount: Amount; redirectUrl: string; cancelUrl: string; webhookUrl: string }
type Payment = NewPayment & { id: string; status: string; method?: string; refunds: NewRefund[] }
type Reply = [status: number, body: object]

const PAGE_LIFETIME_MS = 15 * 60_000
const BUTTONS = { paid: 'Pay', failed: 'Fail', canceled: 'Cancel', pending: 'Leave unfinished', banktransfer: 'Bank transfer' }

const payments = new Map<string, Payment>()
const repliesByKey = new Map<unknown, Reply>()

const newId = (prefix: string) => `${prefix}_${randomBytes(8).toString('hex')}`
const minor = ({ value }: Amount) => BigInt(value.replace('.', ''))
const refusal = (status: number, detail: string): Reply => [status, { status, title: http.STATUS_CODES[status], detail }]
const list = (name: string, items: object[]): Reply => [200, { count: items.length, _embedded: { [name]: items }, _links: { next: null } }]

function resourceOf({ id, status, method, amount }: Payment) {
  const _links = status === 'open' ? { checkout: { href: `${origin}/checkout/${id}`, type: 'text/html' } } : {}
  return { resource: 'payment', mode: 'test', id, status, method, amount, isCancelable: false, _links }
}

function createPayment(input: NewPayment): Reply {
  if (minor(input.amount) <= 0n || !/^[A-Z]{3}$/.test(input.amount.currency)) return refusal(422, 'The amount is invalid')
  const payment: Payment = { ...input, id: newId('tr'), status: 'open', refunds: [] }
  payments.set(payment.id, payment)
  setTimeout(() => payment.method ?? finish(payment, 'expired'), PAGE_LIFETIME_MS)
  return [201, resourceOf(payment)]
}

function createRefund(payment: Payment, input: NewRefund): Reply {
  const total = [...payment.refunds, input].reduce((sum, { amount }) => sum + minor(amount), 0n)
  if (payment.status !== 'paid' || total > minor(payment.amount)) return refusal(422, 'This amount cannot be refunded')
  const refund = { ...input, resource: 'refund', id: newId('re'), paymentId: payment.id, status: 'refunded', _links: {} }
  payment.refunds.push(refund)
  void notify(payment)
  // As at Mollie, a new refund is pending. The next read finds it refunded.
  return [201, { ...refund, status: 'pending' }]
}

async function finish(payment: Payment, status: string) {
  if (!['open', 'pending'].includes(payment.status)) return
  // A transfer stays open until its page is used again. As at Mollie, no webhook announces it, or a pending payment.
  if (status === 'banktransfer') payment.method = status
  else payment.status = status
  if (!['open', 'pending'].includes(payment.status)) await notify(payment)
}

const notify = ({ id, webhookUrl }: Payment) =>
  fetch(webhookUrl, { method: 'POST', body: new URLSearchParams({ id }) }).catch(() => console.error(`The webhook for ${id} failed`))

function api(route: string, payment: Payment | undefined, body: string): Reply {
  if (route === 'POST /v2/payments') return createPayment(JSON.parse(body))
  if (!payment) return refusal(404, 'No such payment')
  if (route === 'GET /v2/payments/ID') return [200, resourceOf(payment)]
  if (route === 'GET /v2/payments/ID/refunds') return list('refunds', payment.refunds)
  if (route === 'GET /v2/payments/ID/chargebacks') return list('chargebacks', [])
  if (route === 'POST /v2/payments/ID/refunds') return createRefund(payment, JSON.parse(body))
  return refusal(404, 'The double lacks this route')
}

function page({ amount }: Payment) {
  const buttons = Object.entries(BUTTONS).map(([status, label]) => `<button name="status" value="${status}">${label}</button>`)
  return `<!doctype html><html lang="en"><title>Mollie double</title><link rel="icon" href="data:,">
    <h1>Test payment of ${amount.value} ${amount.currency}</h1><form method="post">${buttons.join(' ')}</form>`
}

async function serve(request: IncomingMessage, response: ServerResponse) {
  const [body, path] = [await text(request), new URL(request.url ?? '', origin).pathname]
  const payment = payments.get(path.match(/tr_\w+/)?.[0] ?? '')
  const route = `${request.method} ${path.replace(/tr_\w+/, 'ID')}`
  if (payment && route === 'GET /checkout/ID') return response.writeHead(200, { 'content-type': 'text/html' }).end(page(payment))
  if (payment && route === 'POST /checkout/ID') {
    await finish(payment, new URLSearchParams(body).get('status') ?? 'paid')
    return response.writeHead(303, { location: payment.status === 'canceled' ? payment.cancelUrl : payment.redirectUrl }).end()
  }
  const key = request.headers['idempotency-key']
  const reply = repliesByKey.get(key) ?? api(route, payment, body)
  // Mollie keeps a key for an hour. Keeping only the last one exposes an app that relies on it for longer.
  if (key) {
    repliesByKey.clear()
    repliesByKey.set(key, reply)
  }
  response.writeHead(reply[0], { 'content-type': 'application/hal+json' }).end(JSON.stringify(reply[1]))
}

const server = http.createServer((request, response) => serve(request, response).catch((error) => response.writeHead(400).end(String(error))))
await once(server.listen(0, '127.0.0.1'), 'listening')
const { port } = server.address() as AddressInfo
const origin = `http://127.0.0.1:${port}`

// Mollie's client requires HTTPS and trusts only its own list of authorities, so this process connects without TLS.
https.Agent.prototype.createConnection = http.Agent.prototype.createConnection
Object.assign(env, { MOLLIE_API_URL: `https://127.0.0.1:${port}/v2/`, MOLLIE_API_KEY: 'test_double' })
await import('./main.ts')
