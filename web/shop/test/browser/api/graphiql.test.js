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

  const responded = page.waitForResponse(`${shop.origin}/graphql`)
  await page.click('.graphiql-execute-button')
  const { data } = await (await responded).json()
  assert.equal(data.products.edges.length, 5)
  const { name } = data.products.edges[0].node
  await page.locator('.graphiql-response').getByText(name).waitFor()

  await page.click('[aria-label="Show Documentation Explorer"]')
  await page.locator('.graphiql-doc-explorer').getByText('Subscription').first().waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})
