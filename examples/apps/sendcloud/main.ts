// A label app: verifies the shop's requests, and passes them to Sendcloud. Sendcloud's webhooks arrive at the same URL.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { env } from 'node:process'
import { buffer } from 'node:stream/consumers'
import { Webhook, WebhookVerificationError } from 'standardwebhooks'
import { Sendcloud } from './api.ts'
import { buyLabel, voidLabel } from './labels.ts'
import type { AppRequest } from './protocol.ts'
import { quoteLabel } from './quotes.ts'
import { readTracking, receiveWebhook } from './tracking.ts'

const MAX_REQUEST_BYTES = 1_000_000
// The shop waits 15 s. No purchase may start after it has given up.
const DEADLINE_MS = 13_000

if (!env.APP_SECRET) throw new Error("Set APP_SECRET to the app's secret")
const signatures = new Webhook(env.APP_SECRET)
const connect = () => new Sendcloud(AbortSignal.timeout(DEADLINE_MS))

function handle({ type, data }: AppRequest) {
  switch (type) {
    case 'label.quote':
      return quoteLabel(connect(), data)
    case 'label.buy':
      return buyLabel(connect(), data)
    case 'label.void':
      return voidLabel(connect(), data.reference)
    case 'tracking.read':
      return readTracking(connect(), data)
    default:
      return null
  }
}

export const server = createServer(async (request, response) => {
  if (Number(request.headers['content-length'] ?? Infinity) > MAX_REQUEST_BYTES) return response.writeHead(400).end()
  try {
    const [body, headers] = [await buffer(request), request.headers as Record<string, string>]
    if (headers['sendcloud-signature']) return response.writeHead(await receiveWebhook(body, headers['sendcloud-signature'])).end()
    const reply = await handle(signatures.verify(String(body), headers) as AppRequest)
    response.writeHead(reply ? 200 : 400, { 'content-type': 'application/json' }).end(JSON.stringify(reply))
  } catch (error) {
    console.error(String(error))
    // After a 500 the outcome is unknown, so the shop asks again with the same key.
    response.writeHead(error instanceof WebhookVerificationError ? 401 : 500).end()
  }
})

// Wrong keys stop the app now. Later they would only keep purchases waiting.
await connect().shipments({ page_size: '1' })
await once(server.listen(Number(env.PORT ?? 4300), '127.0.0.1'), 'listening')
export const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
console.log(`listening on ${origin}/`)
