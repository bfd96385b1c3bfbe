// The programs in /examples work against a real shop, and the official Standard Webhooks library verifies its deliveries.
// They need `npm ci` in /examples first, which `./prost test` runs.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import { env, execPath } from 'node:process'
import { text } from 'node:stream/consumers'
import { after, before, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { caller, placeOrder, until } from '../support/operator.js'
import { openShop, reservePorts, visitor } from '../support/shop.js'

const examples = fileURLToPath(new URL('../../../../../examples/', import.meta.url))
const { Webhook, WebhookVerificationError } = createRequire(examples)('standardwebhooks')

const children = []
let shop, admin, checkoutPort, warehousePort

before(async () => {
  checkoutPort = await reservePorts()
  warehousePort = checkoutPort + 1
  shop = await openShop({ settings: { CORS_ALLOWED_ORIGINS: `http://127.0.0.1:${checkoutPort}` } })
  admin = await caller(shop, 'admin@prost.example', 'admin-password')
})
after(() => {
  for (const child of children) {
    child.kill()
    // tsx starts esbuild, which inherits this pipe and can outlive the example.
    child.stderr.destroy()
  }
  return shop?.close()
})

/** Starts an example, waits until it listens, and returns a function that reads its output so far. */
async function start(file, settings) {
  const options = { cwd: examples, env: { ...env, SHOP: shop.origin, ...settings }, stdio: ['ignore', 'pipe', 'pipe'] }
  const child = spawn(execPath, ['--import', 'tsx', file], options)
  children.push(child)
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk))
  await until(() => {
    assert.equal(child.exitCode, null, output)
    return output.includes('listening on')
  })
  return () => output
}

/** Runs a mutation as the admin, and returns the selected fields of its payload. */
async function mutate(name, input, selection) {
  const type = `${name[0].toUpperCase()}${name.slice(1)}Input`
  const mutation = `mutation ($input: ${type}!) { ${name}(input: $input) { ${selection} userErrors { message } } }`
  const { userErrors, ...payload } = (await admin(mutation, { input }))[name]
  assert.deepEqual(userErrors, [])
  return payload
}

const subscribe = (port) =>
  mutate('createWebhook', { url: `http://127.0.0.1:${port}/`, events: ['order.confirmed'] }, 'webhook { id } secret')

/** Buys a product on the example's page, and returns the order's number. */
async function buy(origin) {
  const { page, context, complaints, leave } = await visitor({ browser: shop.browser, origin }, { fresh: true })
  await page.goto('/')
  await page.locator('option').first().waitFor({ state: 'attached' })
  const entries = { Email: 'ada@example.com', 'Full name': 'Ada Ohm', Street: 'Am Hof 1', 'Postal code': '50667', City: 'Cologne' }
  for (const [label, value] of Object.entries(entries)) await page.getByLabel(label, { exact: true }).fill(value)
  await page.getByRole('button', { name: 'Review order' }).click()
  await page.getByRole('button', { name: /^Pay \d+\.\d\d EUR$/ }).click()
  const message = await page.getByRole('status').filter({ hasText: /./ }).textContent()
  assert.match(message, /^Order \S+ is confirmed\.$/)
  assert.deepEqual(await context.cookies(), [])
  await leave()
  assert.deepEqual([...new Set(complaints)], [`asked for ${shop.origin}/graphql`])
  return message.split(' ')[1]
}

test('an order from the checkout on another origin is shipped by the warehouse, once', async () => {
  const key = await mutate('createApiKey', { name: 'Warehouse', permissions: ['ORDERS_WRITE'] }, 'secret')
  const { webhook, secret } = await subscribe(warehousePort)
  const [log] = await Promise.all([
    start('warehouse/main.ts', { PORT: warehousePort, API_KEY: key.secret, WEBHOOK_SECRET: secret }),
    start('checkout/serve.ts', { PORT: checkoutPort }),
  ])
  const number = await buy(`http://127.0.0.1:${checkoutPort}`)
  await until(() => log().includes(`shipped ${number}`)).catch(() => assert.fail(log()))

  const { orders } = await admin('{ orders(first: 20) { edges { node { id number } } } }')
  const { id } = orders.edges.find(({ node }) => node.number === number).node
  const body = JSON.stringify({ type: 'order.confirmed', data: { id } })
  const deliver = async (sent) => {
    const [messageId, now] = [randomUUID(), new Date()]
    const headers = {
      'webhook-id': messageId,
      'webhook-timestamp': String(Math.floor(now.getTime() / 1000)),
      'webhook-signature': new Webhook(secret).sign(messageId, now, body),
    }
    return (await fetch(`http://127.0.0.1:${warehousePort}/`, { method: 'POST', headers, body: sent })).status
  }
  assert.deepEqual([await deliver(body), await deliver(`${body} `)], [204, 401])
  await until(() => log().includes(`skipped ${number}: it is SHIPPED`))

  const { order } = await admin('query ($id: ID!) { order(id: $id) { status fulfillments { id } } }', { id })
  assert.deepEqual([order.status, order.fulfillments.length], ['SHIPPED', 1])
  const { operatorActs } = await admin('query ($id: ID!) { operatorActs(about: $id) { apiKey { name } } }', { id })
  assert.deepEqual(operatorActs, [{ apiKey: { name: 'Warehouse' } }])
  await mutate('deleteWebhook', { id: webhook.id }, '')
})

test('the official library verifies deliveries with the old and the new secret during a rotation', async (t) => {
  const deliveries = []
  const receiver = createServer(async (request, response) => {
    deliveries.push({ headers: request.headers, body: await text(request) })
    response.end()
  }).listen(0, '127.0.0.1')
  t.after(() => receiver.close().closeAllConnections())
  await once(receiver, 'listening')
  const nextDelivery = async () => {
    const id = await placeOrder(admin)
    const find = () => deliveries.find(({ body }) => JSON.parse(body).data.id === id)
    await until(find)
    return find()
  }
  const verify = (secret, { body, headers }) => new Webhook(secret).verify(body, headers).type

  const { webhook, secret: oldSecret } = await subscribe(receiver.address().port)
  const earlier = await nextDelivery()
  const { secret: newSecret } = await mutate('rotateWebhookSecret', { id: webhook.id }, 'secret')
  const later = await nextDelivery()

  assert.equal(verify(oldSecret, earlier), 'order.confirmed')
  assert.throws(() => verify(newSecret, earlier), WebhookVerificationError)
  const changed = { ...later, body: later.body.replace('order.confirmed', 'order.cancelled') }
  for (const secret of [oldSecret, newSecret]) {
    assert.equal(verify(secret, later), 'order.confirmed')
    assert.throws(() => verify(secret, changed), WebhookVerificationError)
  }
})
