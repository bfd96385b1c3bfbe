// GraphiQL (web/graphiql), as the gateway serves it under its own content security policy.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { openShop, visitor } from '../support/shop.js'

let shop
before(async () => (shop = await openShop({ shared: true })))
after(() => shop?.close())

test('GraphiQL runs a query and shows the schema, without policy violations or requests to other origins', async () => {
  const { page, complaints, leave } = await visitor(shop)
  const introspected = page.waitForResponse(`${shop.origin}/graphql`)
  await page.goto('/graphiql')
  assert.equal((await introspected).status(), 200)

  // The editor loads later than the page.
  await page.getByText('hasNextPage').waitFor()
  const responded = page.waitForResponse(`${shop.origin}/graphql`)
  await page.getByRole('button', { name: 'Run operation' }).click()
  const { data } = await (await responded).json()
  assert.equal(data.products.edges.length, 5)
  const { name } = data.products.edges[0].node
  await page.locator('.graphiql-response').getByText(name).waitFor()

  await page.click('[aria-label="Show Documentation Explorer"]')
  await page.locator('.graphiql-doc-explorer').getByText('Subscription').first().waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})

test('a subscription sends the headers of the editor', async () => {
  const { page, leave } = await visitor(shop, { fresh: true })
  const stored = { query: 'subscription { orderStatus(orderId: "01994b5e-9a3f-7a6c-93b7-1d5e8f4c2a09") { id } }', headers: '{"Authorization": "Bearer abc"}' }
  await page.addInitScript((all) => Object.entries(all).forEach(([key, text]) => localStorage.setItem(`graphiql:${key}`, text)), stored)
  const sent = new Promise((resolve) => page.on('websocket', (socket) => socket.once('framesent', resolve)))
  await page.goto('/graphiql')
  await page.getByText('Bearer').waitFor()
  await page.getByRole('button', { name: 'Run operation' }).click()
  assert.deepEqual(JSON.parse((await sent).payload), { type: 'connection_init', payload: { Authorization: 'Bearer abc' } })
  await leave()
})
