// Standard GraphQL clients work with the gateway. These tests need no browser.
import assert from 'node:assert/strict'
import { createHash, randomUUID } from 'node:crypto'
import { env } from 'node:process'
import { after, before, test } from 'node:test'
import { ApolloClient, HttpLink, InMemoryCache, gql } from '@apollo/client'
import { PersistedQueryLink } from '@apollo/client/link/persisted-queries'
import { auditServer } from 'graphql-http'
import { createClient } from 'graphql-ws'
import WebSocket from 'ws'
import { startProst } from '../support/shop.js'

let shop, url
before(async () => {
  const origin = env.SHOP ?? env.SHARED_SHOP
  shop = origin ? { origin } : await startProst()
  url = `${shop.origin}/graphql`
})
after(() => shop?.prost?.('reset', '--yes'))

/** Returns an Apollo client with persisted queries, and a list of its requests: each one's method and content. */
function apollo(useGETForHashedQueries) {
  const requests = []
  const recording = (address, options) => {
    const hasText = options.body ? 'query' in JSON.parse(options.body) : new URL(address).searchParams.has('query')
    requests.push(`${options.method} ${hasText ? 'text' : 'hash'}`)
    return fetch(address, options)
  }
  const sha256 = (text) => createHash('sha256').update(text).digest('hex')
  const link = new PersistedQueryLink({ sha256, useGETForHashedQueries }).concat(new HttpLink({ uri: url, fetch: recording }))
  return { client: new ApolloClient({ link, cache: new InMemoryCache() }), requests }
}

/** An operation name that makes a document new to the gateway. */
const newName = () => `Test${randomUUID().replaceAll('-', '')}`

for (const method of ['POST', 'GET']) {
  test(`Apollo Client sends a query's text once, and then its hash by ${method}`, async () => {
    const { client, requests } = apollo(method === 'GET')
    const query = gql(`query ${newName()}($first: Int) { products(first: $first) { edges { node { id } } } }`)
    for (const first of [1, 2]) {
      const { data } = await client.query({ query, variables: { first }, fetchPolicy: 'no-cache' })
      assert.equal(data.products.edges.length, first)
    }
    assert.deepEqual(requests, [`${method} hash`, 'POST text', `${method} hash`])
  })
}

test('Apollo Client persists a mutation', async () => {
  const { client, requests } = apollo(true)
  const mutation = gql(`mutation ${newName()} { createCart { cart { id } } }`)
  const create = async () => (await client.mutate({ mutation })).data.createCart.cart.id
  assert.notEqual(await create(), await create())
  assert.deepEqual(requests, ['POST hash', 'POST text', 'POST hash'])
})

test('graphql-ws closes cleanly after each operation', async () => {
  const client = createClient({ url: url.replace('http', 'ws'), webSocketImpl: WebSocket, retryAttempts: 0 })
  for (let round = 0; round < 2; round++) {
    const closed = new Promise((resolve) => client.on('closed', resolve))
    const results = []
    for await (const result of client.iterate({ query: '{ __typename }' })) results.push(result)
    assert.deepEqual(results, [{ data: { __typename: 'Query' } }])
    const { code, wasClean } = await closed
    assert.deepEqual({ code, wasClean }, { code: 1000, wasClean: true })
  }
})

test('the graphql-http audit passes completely', async () => {
  const results = await auditServer({ url })
  assert.ok(results.length > 50)
  const failures = results.filter(({ status }) => status !== 'ok').map(({ name, reason }) => `${name}: ${reason}`)
  assert.deepEqual(failures, [])
})
