// A payment app: verifies the shop's requests, and passes them to Mollie.
import { createServer } from 'node:http'
import { env } from 'node:process'
import { text } from 'node:stream/consumers'
import { Webhook, WebhookVerificationError } from 'standardwebhooks'
import { createPayment, getPayment, refundPayment, voidPayment } from './payments.ts'
import type { AppRequest } from './protocol.ts'

const MAX_REQUEST_BYTES = 100_000

if (!env.APP_SECRET) throw new Error("Set APP_SECRET to the app's secret")
const signatures = new Webhook(env.APP_SECRET)
const port = Number(env.PORT ?? 4200)

function handle({ type, data }: AppRequest) {
  switch (type) {
    case 'payment.create':
      return createPayment(data)
    case 'payment.get':
      return getPayment(data.reference)
    case 'payment.void':
      return voidPayment(data.reference)
    case 'payment.refund':
      return refundPayment(data)
    default:
      return null
  }
}

createServer(async (request, response) => {
  if (Number(request.headers['content-length'] ?? Infinity) > MAX_REQUEST_BYTES) return response.writeHead(400).end()
  try {
    const reply = await handle(signatures.verify(await text(request), request.headers as Record<string, string>) as AppRequest)
    response.writeHead(reply ? 200 : 400, { 'content-type': 'application/json' }).end(JSON.stringify(reply))
  } catch (error) {
    console.error(String(error))
    // After a 500 the outcome is unknown, so the shop asks again with the same key.
    response.writeHead(error instanceof WebhookVerificationError ? 401 : 500).end()
  }
}).listen(port, '127.0.0.1', () => console.log(`listening on http://127.0.0.1:${port}/`))
