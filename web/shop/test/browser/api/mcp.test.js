// The official MCP client lists and calls the tools of /mcp. These tests need no browser.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { env } from 'node:process'
import { after, before, test } from 'node:test'
import { Client } from '@modelcontextprotocol/sdk/client/index.js'
import { StreamableHTTPClientTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js'
import { AjvJsonSchemaValidator } from '@modelcontextprotocol/sdk/validation/ajv'
import { caller, placeOrder, until } from '../support/operator.js'
import { startProst } from '../support/shop.js'

/** The tools that each permission adds to `get_shop`. */
const TOOLS = {
  REPORTS_READ: ['get_sales_summary', 'get_sales_breakdown', 'get_visits'],
  ORDERS_READ: ['find_orders', 'get_order', 'find_returns'],
  CATALOGUE_READ: ['find_products'],
  CUSTOMERS_READ: ['find_customers'],
  DISCOUNTS_READ: ['find_discounts'],
}

const email = `${randomUUID()}@example.com`
const errors = []
let shop, admin, order
before(async () => {
  const origin = env.SHOP ?? env.SHARED_SHOP
  shop = origin ? { origin } : await startProst()
  admin = await caller(shop, 'admin@prost.example', 'admin-password')
  const input = { email, username: `mcp${email.slice(0, 8)}`, password: 'a-long-password' }
  await admin('mutation ($input: RegisterUserInput!) { registerUser(input: $input) { userErrors { code } } }', { input })
  const id = await placeOrder(await caller(shop, email, input.password))
  ;({ order } = await admin('query ($id: ID!) { order(id: $id) { id number createdAt items { sku } } }', { id }))
})
after(() => shop?.prost?.('reset', '--yes'))

async function connect(t, permissions) {
  const mutation = 'mutation ($input: CreateApiKeyInput!) { createApiKey(input: $input) { apiKey { id } secret } }'
  const { apiKey, secret } = (await admin(mutation, { input: { name: 'Assistant', permissions } })).createApiKey
  const client = new Client({ name: 'test', version: '1' })
  client.onerror = (error) => errors.push(error)
  const requestInit = { headers: { Authorization: `Bearer ${secret}` } }
  await client.connect(new StreamableHTTPClientTransport(new URL('/mcp', shop.origin), { requestInit }))
  t.after(async () => {
    assert.deepEqual(errors, [])
    await client.close()
    await admin('mutation ($id: ID!) { revokeApiKey(input: { id: $id }) { userErrors { code } } }', { id: apiKey.id })
  })
  return client
}

async function call(client, name, args) {
  const { content, structuredContent, isError } = await client.callTool({ name, arguments: args })
  assert.ok(!isError, `${name}: ${content[0].text}`)
  assert.deepEqual(JSON.parse(content[0].text), structuredContent)
  return structuredContent
}

const nodes = ({ edges }) => edges.map(({ node }) => node)

test('an assistant finds the best sellers, an order and its customer', async (t) => {
  const client = await connect(t, Object.keys(TOOLS))
  const { shop: { timeZone, currency }, today } = await call(client, 'get_shop')
  assert.equal(today.weekday, new Date(today.date).toLocaleDateString('en', { weekday: 'long', timeZone: 'UTC' }))
  const period = { from: new Date(order.createdAt).toLocaleDateString('sv', { timeZone }), to: today.date }

  const [{ rows, total }] = (await call(client, 'get_sales_breakdown', period)).salesBreakdown
  assert.ok(rows[0].name && rows.some(({ units }) => units >= 2))
  assert.equal(total.netSales.currencyCode, currency)

  const found = nodes((await call(client, 'find_orders', { q: order.number.replace('P-', '#'), ...period })).orders)
  assert.deepEqual(found.map(({ id, fulfillmentStatus }) => [id, fulfillmentStatus]), [[order.id, 'UNFULFILLED']])
  assert.deepEqual((await call(client, 'find_orders', { q: order.number, to: '2020-01-01' })).orders.edges, [])

  const customers = async () => nodes((await call(client, 'find_customers', { q: email, minOrders: 1 })).customers)
  await until(async () => (await customers()).length === 1)
  const [{ id: customerId }] = await customers()
  assert.deepEqual(nodes((await call(client, 'find_orders', { customerId })).orders).map(({ id }) => id), [order.id])
  assert.equal((await call(client, 'get_order', { id: order.id })).order.customerRecord.email, email)
  const withoutCustomers = await connect(t, ['ORDERS_READ'])
  assert.equal((await call(withoutCustomers, 'get_order', { id: order.id })).order.customerRecord, null)

  const [product] = nodes((await call(client, 'find_products', { q: order.items[0].sku })).products)
  assert.ok(product.stock.committed >= 2)
  const { products } = await call(client, 'find_products', { first: 1 })
  const next = await call(client, 'find_products', { first: 1, after: products.pageInfo.endCursor })
  assert.notEqual(nodes(next.products)[0].id, nodes(products)[0].id)

  for (const [name, args, reason] of [
    ['get_sales_summary', { from: '2020-01-01', to: '2022-01-01' }, /\b(from|to)\b.*366/],
    ['find_orders', { after: 'nonsense' }, /after/],
  ]) {
    const { isError, content } = await client.callTool({ name, arguments: args })
    assert.ok(isError)
    assert.match(content[0].text, reason)
  }
})

test('a key lists and calls exactly the tools of its permissions', async (t) => {
  const { tools } = await (await connect(t, Object.keys(TOOLS))).listTools()
  assert.deepEqual(tools.map(({ name }) => name), ['get_shop', ...Object.values(TOOLS).flat()])
  const day = order.createdAt.slice(0, 10)
  const samples = { from: day, to: day, id: order.id }

  for (const [permission, own] of Object.entries(TOOLS)) {
    const client = await connect(t, [permission])
    const listed = (await client.listTools()).tools.map(({ name }) => name)
    assert.deepEqual(listed, ['get_shop', ...own])
    for (const { name, inputSchema, annotations } of tools) {
      const args = Object.fromEntries(inputSchema.required.map((key) => [key, samples[key]]))
      if (inputSchema.properties.first) args.first = inputSchema.properties.first.maximum
      assert.ok(annotations.readOnlyHint && new AjvJsonSchemaValidator().getValidator(inputSchema)(args).valid, name)
      if (listed.includes(name)) {
        await call(client, name, args)
        continue
      }
      const { isError, content, structuredContent } = await client.callTool({ name, arguments: args })
      assert.ok(isError && !structuredContent, name)
      assert.match(content[0].text, new RegExp(`needs the permission ${Object.keys(TOOLS).find((key) => TOOLS[key].includes(name))}`))
    }
  }
})
