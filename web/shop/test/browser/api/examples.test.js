// The programs in /examples work against a real shop, and the official Standard Webhooks library verifies its deliveries.
// They need `npm ci` in /examples first, which `./prost test` runs.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { env, execPath } from 'node:process'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { after, before, describe, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { openMailbox } from '../support/mailbox.js'
import { caller, placeOrder, until } from '../support/operator.js'
import { openShop, reservePorts, visitor } from '../support/shop.js'

const examples = fileURLToPath(new URL('../../../../../examples/', import.meta.url))
const { Webhook, WebhookVerificationError } = createRequire(examples)('standardwebhooks')

const children = []
let shop, admin, mailbox, starter, warehousePort

before(async () => {
  const starterPort = await reservePorts()
  warehousePort = starterPort + 1
  starter = `http://127.0.0.1:${starterPort}`
  mailbox = await openMailbox()
  const settings = { SHOP_URL: starter, CORS_ALLOWED_ORIGINS: starter, SMTP_URL: mailbox.url, MAIL_FROM: 'orders@shop.test' }
  shop = await openShop({ settings: ({ origin }) => ({ ...settings, BACKEND_URL: origin }) })
  await start('checkout/serve.ts', { PORT: starterPort })
  admin = await caller(shop, 'admin@prost.example', 'admin-password')
})
after(() => {
  for (const child of children) child.kill()
  mailbox?.close()
  return shop?.close()
})

/** Starts an example, waits until it listens, and returns a function that reads its output so far. */
async function launch([program, ...args], settings) {
  const options = { cwd: examples, env: { ...env, SHOP: shop.origin, ...settings }, stdio: ['ignore', 'pipe', 'pipe'] }
  const child = spawn(program, args, options)
  children.push(child)
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk))
  await until(() => {
    assert.equal(child.exitCode, null, output)
    return output.includes('listening on')
  })
  return () => output
}

const start = (file, settings) => launch([execPath, file], settings)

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

const press = (page, name) => page.getByRole('button', { name }).click()
const heading = (page, name) => page.getByRole('heading', { name }).textContent()

async function submit(page, entries) {
  for (const [label, value] of Object.entries(entries)) await page.getByLabel(label, { exact: true }).fill(value)
  await press(page, 'Continue')
}

/** Opens the starter's link to `path` in an email to `address`, in a browser without a session. */
async function followEmail(page, address, path) {
  const find = () => mailbox.emails.filter((email) => email.includes(address)).join('\n').match(`${starter}${path}[^\\s"]*`)?.[0]
  await until(find)
  await page.context().clearCookies()
  await page.goto(find())
}

/** Buys in the starter, after a refusal by a rule, a lost response and a visit to the payment page. Returns the order's number. */
async function buy(t) {
  const errors = [{ message: 'No <b>parcel lockers</b>, please.' }]
  const rule = createServer(async (request, response) => {
    const { line1 } = JSON.parse(await text(request)).data.shippingAddress
    response.end(JSON.stringify({ errors: line1 === 'Locker 1' ? errors : [] }))
  }).listen(0, '127.0.0.1')
  t.after(() => rule.close().closeAllConnections())
  await once(rule, 'listening')
  const { app } = await mutate('createApp', { name: 'Rule', url: `http://127.0.0.1:${rule.address().port}/`, capabilities: ['CHECKOUT_RULES'] }, 'app { id }')
  t.after(() => mutate('deleteApp', { id: app.id }, ''))
  await mutate('savePage', { slug: 'terms', title: 'Terms', kind: 'TERMS', markdown: 'Be kind.', published: true }, '')
  const field = { owner: 'ORDER', key: 'door' }
  await mutate('defineField', { ...field, type: 'TEXT', label: 'Door', askAtCheckout: true, required: true }, '')

  const { page, complaints, leave } = await visitor({ browser: shop.browser, origin: starter }, { fresh: true })
  const order = async (entries) => {
    await submit(page, entries)
    await page.getByLabel('I accept').check()
    await press(page, /^Order and pay €\d/)
  }
  await page.goto('/')
  await page.locator('.products a', { hasNotText: /Out of stock|gift card/i }).first().click()
  await press(page, 'Add to cart')
  await page.getByRole('link', { name: 'Check out' }).click()
  await page.getByLabel('Country').selectOption('DE')
  await order({ Email: 'typo@example.com', 'Full name': 'Ada Ohm', Street: 'Locker 1', 'Postal code': '50667', City: 'Cologne', Door: 'Green' })
  assert.equal(await page.getByRole('alert').textContent(), errors[0].message)

  await page.route('/graphql', async (route) => {
    if (!route.request().postData().includes('mutation Checkout')) return route.continue()
    await route.fetch()
    await route.fulfill({ json: { errors: [{ message: 'Timed out' }] } })
  })
  await order({ Email: 'ada@example.com', Street: 'Am Hof 1' })
  await page.getByText('Timed out').waitFor()
  await page.unrouteAll()
  await press(page, 'Order and pay')
  await page.getByRole('link', { name: 'Back to the shop' }).click()
  await page.getByRole('link', { name: /^Pay €/ }).click()
  await press(page, /^Pay$/)
  await heading(page, /^Order (confirmed|shipped)$/)
  assert.equal(new URL(page.url()).origin, starter)
  await mutate('removeField', field, '')

  await followEmail(page, 'ada@example.com', '/orders/')
  const number = (await heading(page, /^Order P-/)).split(' ')[1]
  await leave()
  assert.deepEqual(complaints.filter((complaint) => !complaint.startsWith(`asked for ${shop.origin}/`)), [])
  return number
}

test('the starter serves the links in account and newsletter emails', async () => {
  const { page, leave } = await visitor({ browser: shop.browser, origin: starter }, { fresh: true })
  const email = 'grace@example.com'
  await mutate('registerUser', { email, username: 'grace', password: 'first-long-password' }, '')
  await followEmail(page, email, '/verify-email')
  await submit(page, { Email: email, Password: 'first-long-password' })
  await heading(page, 'Email address confirmed')

  await page.goto('/forgotten-password')
  await submit(page, { Email: email })
  await followEmail(page, email, '/reset-password')
  await submit(page, { 'New password': 'second-long-password' })
  await heading(page, 'Password changed')

  // An allowed origin can also call the shop without a proxy.
  const body = JSON.stringify({ query: `mutation { subscribeToNewsletter(input: { email: "${email}" }) { accepted } }` })
  const options = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body }
  const reply = await page.evaluate(async (call) => (await fetch(...call)).json(), [`${shop.origin}/graphql`, options])
  assert.deepEqual(reply.data, { subscribeToNewsletter: { accepted: true } })
  await followEmail(page, email, '/newsletter')
  await submit(page, {})
  await heading(page, 'Subscription confirmed')
  await leave()
})

test('an order from the starter is shipped by the warehouse, once', async (t) => {
  const key = await mutate('createApiKey', { name: 'Warehouse', permissions: ['ORDERS_WRITE'] }, 'secret')
  const { webhook, secret } = await subscribe(warehousePort)
  const log = await start('warehouse/main.ts', { PORT: warehousePort, API_KEY: key.secret, WEBHOOK_SECRET: secret })
  const number = await buy(t)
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

  const { order } = await admin('query ($id: ID!) { order(id: $id) { status termsVersion fulfillments { id } } }', { id })
  assert.deepEqual([order.status, order.fulfillments.length], ['SHIPPED', 1])
  assert.ok(order.termsVersion)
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

describe('the example apps', () => {
  let manual, bike, rates, mollie

  /** Registers an app, and starts it with its secret. `check` runs `prost apps check` on it. */
  async function connect(name, capabilities, command, port) {
    const url = `http://127.0.0.1:${port}/`
    const { app, secret } = await mutate('createApp', { name, url, capabilities }, 'app { id } secret')
    await launch(command, { PORT: port, APP_SECRET: secret })
    return { id: app.id, url, secret, check: (...flags) => shop.prost('apps', 'check', url, '--secret', secret, ...flags) }
  }

  before(async () => {
    const port = await reservePorts()
    manual = await readFile(`${examples}../docs/developers/apps.md`, 'utf8')
    bike = await connect('Bike', ['SHIPPING_RATES'], [execPath, '--input-type=module', '--eval', manual.match(/```js\n(.*?)```/s)[1]], port)
    rates = await connect('Rates', ['SHIPPING_RATES', 'CHECKOUT_RULES'], ['python3', 'apps/rates/app.py'], port + 1)
    mollie = await connect('Mollie', ['PAYMENT'], [execPath, 'apps/mollie/double.ts'], port + 2)
  })
  after(() => Promise.all([bike, rates, mollie].map(({ id }) => mutate('updateApp', { id, enabled: false }, ''))))

  test("pass the check, as does the manual's app", async () => {
    const documented = manual.match(/```console\n.*?\n(.*?)```/s)[1].replace(/^ {3}/gm, '')
    assert.equal((await bike.check('--capability', 'SHIPPING_RATES')).stdout, documented)
    await assert.rejects(bike.check('--capability', 'TAX'), { code: 1 })
    assert.match((await rates.check()).stdout, /^8 passed, 0 failed, 0 not checked$/m)

    const checking = mollie.check()
    const [prompt] = await once(createInterface(checking.child.stderr), 'line')
    await fetch(prompt.split(' ').at(-1), { method: 'POST', body: 'status=paid' })
    assert.match((await checking).stdout, /^11 passed, 0 failed, 0 not checked$/m)
  })

  test('pass the check of labels against the simulation of Sendcloud', async () => {
    const output = await start('apps/sendcloud/double.ts', { PORT: 0, SIMULATION_PORT: 0, APP_SECRET: bike.secret })
    const [, url] = output().match(/listening on (\S+)/)
    assert.match((await shop.prost('apps', 'check', url, '--secret', bike.secret)).stdout, /^11 passed, 0 failed, 0 not checked$/m)
  })

  test("tell a bank transfer from an unfinished page in Mollie's statuses", async () => {
    const send = async (type, data) => {
      const [id, at, body] = [randomUUID(), new Date(), JSON.stringify({ type, data })]
      const signature = new Webhook(mollie.secret).sign(id, at, body)
      const headers = { 'webhook-id': id, 'webhook-timestamp': Math.floor(at / 1000), 'webhook-signature': signature }
      return (await fetch(mollie.url, { method: 'POST', headers, body })).json()
    }
    for (const [choice, expected] of Object.entries({ banktransfer: 'processing', pending: 'open' })) {
      const urls = { returnUrl: starter, cancelUrl: starter, callbackUrl: starter }
      const { url, reference } = await send('payment.create', { key: randomUUID(), amount: { amount: '9.00', currencyCode: 'EUR' }, ...urls })
      await fetch(url, { method: 'POST', body: `status=${choice}`, redirect: 'manual' })
      assert.equal((await send('payment.get', { reference })).status, expected)
    }
  })

  test('give an order in the starter its rate, rule, payment and refund', async () => {
    await until(async () => (await admin('{ paymentOptions { pages { name } } }')).paymentOptions.pages.some(({ name }) => name === 'Mollie'))
    const { page, leave } = await visitor({ browser: shop.browser, origin: starter }, { fresh: true })
    const order = async (entries) => {
      await submit(page, entries)
      await page.getByLabel('Bike courier').waitFor()
      await page.getByRole('radio', { name: /^Courier/ }).click()
      // The review is rendered again with the new total, which sets the attribute.
      await page.getByRole('radio', { name: /^Courier/ }).and(page.locator('[checked]')).waitFor()
      await page.getByLabel('Mollie').check()
      for (const terms of await page.getByLabel('I accept').all()) await terms.check()
      await press(page, 'Order and pay')
    }
    await page.goto('/')
    await page.locator('.products a', { hasNotText: /Out of stock|gift card/i }).first().click()
    await press(page, 'Add to cart')
    await page.getByRole('link', { name: 'Check out' }).click()
    await page.getByLabel('Country').selectOption('DE')
    await order({ Email: 'ida@example.com', 'Full name': 'Ida Ohm', Street: 'PO Box 12', 'Postal code': '50667', City: 'Köln' })
    assert.equal(await page.getByRole('alert').textContent(), 'We cannot deliver to a PO box.')
    const [quoted] = (await page.locator('label', { hasText: /Courier/ }).textContent()).match(/\d+\.\d\d/)
    await order({ Street: 'Am Hof 1' })
    const charged = await heading(page, 'Test payment of')
    await press(page, /^Pay$/)
    await heading(page, 'Order confirmed')
    const id = new URL(page.url()).pathname.split('/').at(-1)
    await leave()

    const fields = 'paymentMethodName total { amount } shippingTotal { amount } shippingMethod { appOptionId } payments { id refunds { status } }'
    const read = async () => (await admin(`query ($id: ID!) { order(id: $id) { ${fields} } }`, { id })).order
    const { paymentMethodName, total, shippingTotal, shippingMethod, payments } = await read()
    assert.deepEqual([paymentMethodName, shippingMethod.appOptionId, shippingTotal.amount], ['Mollie', 'courier', quoted])
    assert.equal(charged, `Test payment of ${total.amount} EUR`)

    await mutate('refundPayment', { paymentId: payments[0].id, amount: { amount: '2.00', currencyCode: 'EUR' }, reason: 'Late' }, '')
    await until(async () => (await read()).payments[0].refunds.map(({ status }) => status).join() === 'SUCCEEDED')
  })
})

test('loyalty points are earned, shown in both panels, kept by a declined order, spent, and given back', async (t) => {
  const [port, folder] = [await reservePorts(), await mkdtemp(`${tmpdir()}/points`)]
  const url = `http://127.0.0.1:${port}/`
  const { app, secret } = await mutate('createApp', { name: 'Loyalty', url, capabilities: ['DISCOUNTS', 'PANELS'] }, 'app { id } secret')
  const hook = await mutate('createWebhook', { url: `${url}webhook`, events: ['order.confirmed', 'order.updated'] }, 'secret')
  t.after(() => Promise.all([mutate('deleteApp', { id: app.id }, ''), rm(folder, { recursive: true })]))
  await start('apps/loyalty/main.ts', { PORT: port, APP_SECRET: secret, WEBHOOK_SECRET: hook.secret, POINTS_FILE: `${folder}/points.json` })
  assert.match((await shop.prost('apps', 'check', url, '--secret', secret)).stdout, /^DISCOUNTS$.*^PANELS$.* 0 failed/ms)

  const account = { email: 'loyal@example.com', password: 'a-long-password' }
  const { user } = await mutate('registerUser', { ...account, username: 'loyal' }, 'user { id }')
  const shopper = await caller(shop, account.email, account.password)
  const pointsIn = async (ask, field) => Number((await ask(`{ panel: ${field} { rows { value } } }`)).panel.rows[0].value)
  const points = () => pointsIn(shopper, `accountPanel(appId: "${app.id}", language: "en")`)
  const read = async (id) => (await admin('query ($id: ID!) { order(id: $id) { status total { amount } discountTotal { amount } } }', { id })).order
  const earnedBy = (order) => Math.floor(order.total.amount)
  const { products } = await shopper('{ products(first: 30, filter: { inStock: true }) { edges { node { id stockQuantity price { amount } } } } }')
  const product = products.edges.map(({ node }) => node).find(({ stockQuantity, price }) => stockQuantity > 9 && price.amount > 12 && price.amount < 45)
  const fill = async () => {
    const input = { productId: product.id, quantity: 1 }
    return (await shopper('mutation ($input: AddToCartInput!) { addToCart(input: $input) { cart { id } } }', { input })).addToCart.cart.id
  }
  const buy = async (paymentMethod) => {
    const shippingAddress = { fullName: 'Lo Yal', line1: 'Am Hof 1', postalCode: '50667', city: 'Köln', countryCode: 'DE' }
    const input = { cartId: await fill(), paymentMethod, shippingAddress }
    const { checkout } = await shopper('mutation ($input: CheckoutInput!) { checkout(input: $input) { order { id } userErrors { message } } }', { input })
    assert.deepEqual(checkout.userErrors, [])
    await until(async () => ['CONFIRMED', 'COMPENSATED'].includes((await read(checkout.order.id)).status))
    return { id: checkout.order.id, ...(await read(checkout.order.id)) }
  }

  const first = await buy('pm_card_visa')
  await until(async () => (await points()) === earnedBy(first))
  await mutate('runAppAction', { appId: app.id, actionId: 'bonus', place: 'CUSTOMER', objectId: user.id, idempotencyKey: randomUUID() }, '')
  const saved = earnedBy(first) + 100
  assert.equal(await pointsIn(admin, `appPanel(appId: "${app.id}", place: CUSTOMER, objectId: "${user.id}", language: "en")`), saved)

  assert.equal((await buy('pm_card_chargeDeclined')).status, 'COMPENSATED')
  const second = await buy('pm_card_visa')
  assert.equal(second.discountTotal.amount, (saved / 20).toFixed(2))
  await until(async () => (await points()) === earnedBy(second))
  await mutate('cancelOrder', { id: second.id }, '')
  await until(async () => (await points()) === saved)
})
