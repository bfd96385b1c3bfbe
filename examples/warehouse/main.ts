// Receives the webhook order.confirmed, verifies its signature, and ships the order with an API key.
import { createServer } from 'node:http'
import type { IncomingMessage } from 'node:http'
import { env } from 'node:process'
import { Webhook, WebhookVerificationError } from 'standardwebhooks'
import { connect, graphql } from '../shop.ts'

const MAX_BODY_BYTES = 5_000_000

const { SHOP = 'http://127.0.0.1:8080', PORT = '4000', API_KEY, WEBHOOK_SECRET } = env
if (!API_KEY || !WEBHOOK_SECRET) throw new Error('Set API_KEY and WEBHOOK_SECRET; see warehouse/README.md')
const request = connect(SHOP, API_KEY)
const webhook = new Webhook(WEBHOOK_SECRET)

const OrderQuery = graphql(`
  query WarehouseOrder($id: ID!) {
    order(id: $id) { number status }
  }
`)

const ShipMutation = graphql(`
  mutation WarehouseShip($input: CreateFulfillmentInput!) {
    createFulfillment(input: $input) { userErrors { message } }
  }
`)

/** Ships an order once, however often it is announced, and returns a line for the log. */
async function ship(id: string): Promise<string> {
  // A delivery can be late or repeated, so the order's current status decides.
  const { order } = await request(OrderQuery, { id })
  if (!order) return `skipped ${id}: it no longer exists`
  if (order.status !== 'CONFIRMED') return `skipped ${order.number}: it is ${order.status}`
  // The key covers two deliveries that arrive at once. A real warehouse would also send `tracking`.
  const { createFulfillment } = await request(ShipMutation, { input: { orderId: id, idempotencyKey: `ship-${id}` } })
  const [refusal] = createFulfillment.userErrors
  return refusal ? `skipped ${order.number}: ${refusal.message}` : `shipped ${order.number}`
}

/** Handles one delivery, and returns the status of the response. */
async function receive(delivery: IncomingMessage): Promise<number> {
  const chunks: Buffer[] = []
  let bytes = 0
  for await (const chunk of delivery as AsyncIterable<Buffer>) {
    bytes += chunk.length
    if (bytes > MAX_BODY_BYTES) return 413
    chunks.push(chunk)
  }
  // The signature covers the exact bytes, so verify them before parsing.
  const body = Buffer.concat(chunks).toString()
  const event = webhook.verify(body, delivery.headers as Record<string, string>) as { type: string; data: { id: string } }
  if (event.type === 'order.confirmed') console.log(await ship(event.data.id))
  return 204
}

const server = createServer(async (delivery, response) => {
  // After any status but 2xx, Prost sends the event again.
  response.statusCode = await receive(delivery).catch((error: unknown) => {
    console.error(String(error))
    return error instanceof WebhookVerificationError ? 401 : 500
  })
  response.end()
})
server.listen(Number(PORT), '127.0.0.1', () => console.log(`listening on http://127.0.0.1:${PORT}`))
