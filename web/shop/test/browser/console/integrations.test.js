// API keys, webhooks and metadata, as a merchant uses them in the console.
import assert from 'node:assert/strict'
import { createHmac, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { after, before, test } from 'node:test'
import { anyProduct, ask, becomeCustomer, enterDetails } from '../../shopper.js'
import { chooseRare } from '../support/consoleJourneys.js'
import { assertAccessible } from '../support/accessible.js'
import { logInAsOperator, visitConsole } from '../support/operator.js'
import { openShop, visitor } from '../support/shop.js'

let shop
before(async () => {
  shop = await openShop({ shared: true })
})
after(() => shop?.close())

const button = (scope, name) => scope.getByRole('button', { name, exact: true })

/** Reads the secret that a dialog shows once, and closes the dialog. */
async function takeSecret(page, pattern) {
  const secret = (await page.getByRole('dialog').getByText(pattern).textContent()).trim()
  await assertAccessible(page)
  await button(page.getByRole('dialog'), 'Done').click()
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  return secret
}

/** Presses a button of the page, and the same one in the dialog that it opens. */
async function confirm(page, name) {
  await (name === 'Disable' ? button(page.getByRole('main'), name).click() : chooseRare(page, name))
  await button(page.getByRole('dialog'), name).click()
}

/** Starts a receiver on loopback that records requests and accepts them. */
async function startReceiver(t) {
  const receiver = { requests: [] }
  const server = createServer(async (request, response) => {
    receiver.requests.push({ headers: request.headers, body: await text(request) })
    response.end('<b>thanks</b>')
    server.emit('received')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => server.close().closeAllConnections())
  receiver.url = `http://127.0.0.1:${server.address().port}/events`
  receiver.next = () => once(server, 'received', { signal: AbortSignal.timeout(60_000) })
  return receiver
}

function isSigned({ headers, body }, secret) {
  const hmac = createHmac('sha256', Buffer.from(secret.replace('whsec_', ''), 'base64'))
  const signature = hmac.update(`${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`).digest('base64')
  return headers['webhook-signature'].split(' ').includes(`v1,${signature}`)
}

test('an API key is created, works, and is revoked', async () => {
  const name = `Warehouse ${randomUUID().slice(0, 8)}`
  await visitConsole(shop, '/console/api-keys', async (page) => {
    const dialog = page.getByRole('dialog')
    await button(page, 'Create API key').click()
    await dialog.getByLabel('Name').fill(name)
    await dialog.getByRole('radiogroup', { name: 'Orders' }).getByLabel('View').check()
    await dialog.getByLabel('Expires').selectOption('In 30 days')
    await button(dialog, 'Create key').click()
    const example = await dialog.getByRole('region', { name: 'Example request' }).textContent()
    const secret = await takeSecret(page, /^prost_sk_\S+$/)
    assert.ok(example.includes(`Bearer ${secret}`))
    await ask(page, JSON.parse(example.match(/-d '(.+)'/)[1]).query, {}, secret)

    const row = page.getByRole('row').filter({ hasText: name })
    await row.getByText('Orders (view)').waitFor()
    await assertAccessible(page)
    await button(row, `Revoke ${name}`).click()
    await button(dialog, 'Revoke key').click()
    await row.getByText('Revoked', { exact: true }).waitFor()
    assert.equal((await page.content()).includes(secret), false)
  })
})

test('a webhook is created, tested, replayed, given a new secret, disabled and deleted', async (t) => {
  const receiver = await startReceiver(t)
  await visitConsole(shop, '/console/webhooks', async (page) => {
    const dialog = page.getByRole('dialog')
    await button(page, 'Create webhook').click()
    await dialog.getByLabel('Endpoint URL').fill('warehouse')
    // No test deletes a product of the shared shop, so only this test's events arrive.
    await dialog.getByRole('checkbox', { name: 'product.deleted' }).check()
    await button(dialog, 'Create webhook').click()
    await dialog.getByText(/^Enter a URL that starts with/).waitFor()
    await dialog.getByLabel('Endpoint URL').fill(receiver.url)
    await button(dialog, 'Create webhook').click()
    const secret = await takeSecret(page, /^whsec_\S+$/)

    // The dialog follows its delivery, also if the log does not show it.
    const filter = page.getByRole('navigation', { name: 'Status' })
    await filter.getByRole('link', { name: 'Failed' }).click()
    await button(page, 'Send test event').click()
    await dialog.getByText('Delivered', { exact: true }).waitFor()
    await dialog.getByText('HTTP 200', { exact: true }).waitFor()
    await dialog.getByText('<b>thanks</b>').waitFor()
    assert.match(await dialog.getByRole('region', { name: 'Payload' }).textContent(), /"type": "webhook.test"/)
    assert.ok(isSigned(receiver.requests[0], secret))
    await assertAccessible(page)
    await page.keyboard.press('Escape')
    await dialog.waitFor({ state: 'detached' })
    await page.getByText('No deliveries', { exact: true }).waitFor()
    await filter.getByRole('link', { name: 'Delivered' }).click()
    await button(page, 'webhook.test').waitFor()
    await assertAccessible(page)

    await confirm(page, 'Rotate secret')
    const rotated = await takeSecret(page, /^whsec_\S+$/)

    await button(page, 'webhook.test').click()
    await Promise.all([receiver.next(), button(dialog, 'Replay').click()])
    const [first, replayed] = receiver.requests
    assert.deepEqual([replayed.headers['webhook-id'], replayed.body], [first.headers['webhook-id'], first.body])
    assert.ok(isSigned(replayed, rotated))

    await confirm(page, 'Disable')
    await page.getByText(/^This webhook is disabled/).waitFor()
    await confirm(page, 'Delete')
    await page.waitForURL('**/console/webhooks')
    await page.getByRole('link', { name: receiver.url }).waitFor({ state: 'detached' })
  })
})

test('a line’s metadata follows it from the cart to the packing slip, and private metadata stays in the console', async () => {
  const engraving = '<i>For Ada</i>'
  const { page, complaints, leave } = await visitor(shop)
  const main = page.getByRole('main')
  const product = await anyProduct(page)
  const input = { productId: product.id, quantity: 1, metadata: [{ key: 'Engraving', value: engraving }] }
  await ask(page, 'mutation ($input: AddToCartInput!) { addToCart(input: $input) { cart { id } } }', { input }, await becomeCustomer(page))

  await page.goto(`/products/${product.id}`)
  await main.getByRole('button', { name: 'Add to cart' }).first().click()
  await page.getByRole('link', { name: 'Check out' }).waitFor()
  await page.goto('/cart')
  const lines = main.getByRole('listitem').filter({ hasText: product.name })
  await lines.filter({ hasNotText: engraving }).waitFor()
  await lines.filter({ hasText: engraving }).getByRole('button', { name: /^Remove/ }).click()
  await button(main, 'Undo').click()
  await main.getByText(engraving).waitFor()
  await page.goto('/checkout')
  await enterDetails(page)
  await main.getByText(engraving).waitFor()
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await page.getByRole('heading', { level: 1, name: 'Order confirmed' }).waitFor()
  await main.getByText(engraving).waitFor()

  await logInAsOperator(page, `/console/orders/${new URL(page.url()).pathname.split('/').at(-1)}`)
  await main.getByRole('table').getByText(engraving).waitFor()
  await button(main, 'Add metadata').click()
  for (const [list, key, value] of [['Public', 'Gift note', 'Happy birthday'], ['Private', 'erp', 'SO-4711']]) {
    const group = page.getByRole('dialog').getByRole('group', { name: list })
    await button(group, 'Add entry').click()
    await group.getByLabel('Key 1').fill(key)
    await group.getByLabel('Value 1').fill(value)
  }
  await assertAccessible(page)
  await button(page.getByRole('dialog'), 'Save').click()
  await main.getByText('SO-4711', { exact: true }).waitFor()

  await page.getByRole('link', { name: 'Packing slip' }).click()
  const slip = page.getByRole('article')
  await slip.getByText('Happy birthday').waitFor()
  await slip.getByText(engraving).waitFor()
  assert.equal(await slip.getByText('SO-4711').count(), 0)
  await leave()
  assert.deepEqual(complaints, [])
})
