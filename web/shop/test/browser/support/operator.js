// Test setup for the console: admin logins, orders and failed messages.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { ask, becomeCustomer } from '../../shopper.js'
import { visitor } from './shop.js'

const LOGIN = 'mutation ($input: LoginUserInput!) { loginUser(input: $input) { token } }'

export async function logIn(page, email, password, next) {
  await page.goto(`/login?next=${encodeURIComponent(next)}`)
  await page.getByLabel('Email').fill(email)
  await page.getByLabel('Password').fill(password)
  await page.getByRole('main').getByRole('button', { name: 'Log in', exact: true }).click()
  await page.waitForURL((url) => url.pathname !== '/login')
}

/** Logs in through the API and opens a page of the console. account.test.js covers the form. */
export async function logInAsOperator(page, next = '/console', input = { email: 'admin@prost.example', password: 'admin-password' }) {
  await ask(page, LOGIN, { input })
  await page.goto(next)
  await page.locator('h1').first().waitFor({ state: 'attached' })
}

/** Runs `work` in the console as the admin, and asserts that the page logged no errors. */
export async function visitConsole(shop, path, work, options) {
  const { page, complaints, leave } = await visitor(shop, options)
  await logInAsOperator(page, path)
  await work(page)
  await leave()
  assert.deepEqual(complaints, [])
}

/** Returns a function that sends GraphQL requests with this token, or anonymously. */
export const askAs = (shop, token) => async (query, variables) => {
  const response = await fetch(`${shop.origin}/graphql`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) },
    body: JSON.stringify({ query, variables }),
  })
  const { data, errors } = await response.json()
  if (errors) throw new Error(JSON.stringify(errors))
  return data
}

/** Logs in through the API, and returns a function that sends GraphQL requests as that user. */
export async function caller(shop, email, password) {
  const { loginUser } = await askAs(shop)(LOGIN, { input: { email, password } })
  return askAs(shop, loginUser.token)
}

const ADDRESS = { fullName: 'Anna Ohm', line1: 'Am Hof 1', city: 'Cologne', postalCode: '50667', countryCode: 'DE' }

/** Orders two units of a product, and returns the order's id at once. */
export async function startOrder(ask, paymentMethod = 'pm_card_visa') {
  const { products } = await ask('{ products(first: 1, filter: { inStock: true }) { edges { node { id } } } }')
  const line = { productId: products.edges[0].node.id, quantity: 2 }
  const { addToCart } = await ask('mutation ($input: AddToCartInput!) { addToCart(input: $input) { cart { id } } }', {
    input: line,
  })
  const { checkout } = await ask('mutation ($input: CheckoutInput!) { checkout(input: $input) { order { id } } }', {
    input: { cartId: addToCart.cart.id, paymentMethod, shippingAddress: ADDRESS },
  })
  return checkout.order.id
}

/** Like `startOrder`, but waits until the order has settled. */
export async function placeOrder(ask, paymentMethod) {
  const id = await startOrder(ask, paymentMethod)
  await until(async () => {
    const { order } = await ask('query ($id: ID!) { order(id: $id) { status } }', { id })
    return ['CONFIRMED', 'COMPENSATED'].includes(order.status)
  })
  return id
}

/** Registers a customer in the page's browser, places their order through the API, and returns its id. */
export async function placeOwnOrder(page, paymentMethod) {
  const token = await becomeCustomer(page)
  return placeOrder((query, variables) => ask(page, query, variables, token), paymentMethod)
}

/** Opens the page of a new customer's order. */
export async function showOrder(page, paymentMethod, outcome = 'Order confirmed') {
  await page.goto(`/orders/${await placeOwnOrder(page, paymentMethod)}`)
  await page.getByRole('heading', { level: 1, name: outcome }).waitFor()
}

/** Returns the number of an order. */
export const numberOf = async (ask, id) => (await ask('query ($id: ID!) { order(id: $id) { number } }', { id })).order.number

/** Sends a malformed message, and waits until each queue that received it has a dead letter. */
export async function poison(ask) {
  const sent = await ask('mutation { sendPoisonMessage(input: {}) { queue queues eventId userErrors { code } } }')
  const { eventId, queues } = sent.sendPoisonMessage
  await until(async () => {
    const { search } = await ask('query ($text: String!) { search(text: $text) { deadLetters { total items { id } } } }', {
      text: eventId,
    })
    return search.deadLetters.items.length >= queues.length
  })
  return { eventId, queues, deadLetterCount: queues.length }
}

/** Discards all dead letters. */
export async function discardAll(ask) {
  const { queues } = await ask('{ queues { service } }')
  const discard = 'mutation ($input: DiscardDeadLettersInput!) { discardDeadLetters(input: $input) { userErrors { code } } }'
  for (const service of new Set(queues.map((queue) => queue.service))) {
    await ask(discard, { input: { service, all: true, reason: 'Test clean-up' } })
  }
}

/** Marks an order's saga as stuck, as if the cart service had never responded. */
export const stick = (shop, order) =>
  sql(
    shop,
    `UPDATE orders.saga_states SET status = 'STUCK', ending = 'FAILURE', compensation_log = '{REOPEN}', asked = 10
       WHERE order_id = '${order}';
     UPDATE orders.orders SET status = 'FAILED' WHERE id = '${order}'`,
  )

/** Records an inquiry from the bank about an order's payment, as Stripe's webhook does. */
export const dispute = (shop, order) =>
  sql(
    shop,
    `INSERT INTO payments.disputes (payment_id, reference, amount, currency, status, reason, created_at)
       SELECT id, 'dp_1', captured, currency, 'inquiry', 'fraudulent', now()
       FROM payments.payments WHERE order_id = '${order}'`,
  )

/** Inserts `count` stuck duplicates of an order. `unstickAll` deletes them. */
export const stickMany = (shop, order, count) =>
  sql(
    shop,
    `WITH copied AS (
       INSERT INTO orders.orders
         SELECT (jsonb_populate_record(one, jsonb_build_object(
           'id', gen_random_uuid(), 'saga_correlation_id', gen_random_uuid(), 'status', 'FAILED'))).*
         FROM orders.orders one, generate_series(1, ${count}) WHERE one.id = '${order}'
         RETURNING id, saga_correlation_id)
     INSERT INTO orders.saga_states
       SELECT (jsonb_populate_record(saga, jsonb_build_object(
         'id', gen_random_uuid(), 'order_id', copied.id, 'correlation_id', copied.saga_correlation_id, 'status', 'STUCK',
         'ending', 'FAILURE', 'compensation_log', '["REOPEN"]'::jsonb, 'asked', 10))).*
       FROM orders.saga_states saga, copied WHERE saga.order_id = '${order}'`,
  )

export const unstickAll = (shop) =>
  sql(shop, `DELETE FROM orders.orders WHERE id IN (SELECT order_id FROM orders.saga_states WHERE status = 'STUCK')`)

/** Puts an order's last event back into the outbox, as if the broker had refused it too often. */
export const unsend = (shop, order) =>
  sql(
    shop,
    `INSERT INTO orders.outbox (event_id, recorded_at, attempts, last_error, failed_at)
       SELECT event_id, recorded_at, 10, 'the broker refused it: unroutable', now()
       FROM orders.events WHERE event_type = 'OrderConfirmed' AND aggregate_id = '${order}'`,
  )

/** Inserts failed events into the products outbox. `emptyOutbox` deletes them. */
export const fillOutbox = (shop, count) =>
  sql(
    shop,
    `WITH recorded AS (
       INSERT INTO catalog.events (event_id, event_type, aggregate_type, aggregate_id, correlation_id, exchange,
                                   routing_key, envelope)
         SELECT id, 'ProductUpdated', 'product', id, id, 'products.events', 'product.updated', '{}'
         FROM (SELECT gen_random_uuid() AS id FROM generate_series(1, ${count})) made
         RETURNING event_id, recorded_at)
     INSERT INTO catalog.outbox (event_id, recorded_at, attempts, last_error, failed_at)
       SELECT event_id, recorded_at, 10, 'filled by a test', now() FROM recorded`,
  )

export const emptyOutbox = (shop) => sql(shop, `DELETE FROM catalog.outbox WHERE last_error = 'filled by a test'`)

/**
 * Keeps every payment pending, by locking the test provider's table, until the returned function is called. Unlike the
 * three seconds of "Slow payment", this does not race with the page.
 */
export async function holdPayments(shop) {
  const session = psql(shop)
  session.child.stdin.write('BEGIN; LOCK TABLE payments.test_provider_charges IN SHARE MODE;\n\\echo locked\n')
  await Promise.race([once(session.child.stdout, 'data'), session])
  return async () => {
    session.child.stdin.end()
    await session
  }
}

const sql = (shop, statement) => psql(shop, `--command=${statement}`)

/** Runs psql. Only a shop that the test file started may be changed this way. */
function psql(shop, ...args) {
  if (!shop.prost) throw new Error('this test needs its own shop: unset SHOP, and call openShop() without `shared`')
  return shop.prost('psql', '--', '--quiet', '--set=ON_ERROR_STOP=1', ...args)
}

/** Polls until the condition holds. */
export async function until(condition, deadlineMs = 60_000) {
  const end = Date.now() + deadlineMs
  while (!(await condition())) {
    if (Date.now() > end) throw new Error('timed out waiting for a condition')
    await sleep(50)
  }
}

/** Waits until a field of `paymentOptions`, which the gateway caches, is true. */
export const untilOffered = (call, option) => until(async () => (await call(`{ paymentOptions { ${option} } }`)).paymentOptions?.[option])
