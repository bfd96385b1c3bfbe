// Every console page, on a desktop (light) and a phone (dark): no axe violation, no content security policy violation
// and no horizontal overflow. Also the most common admin tasks on a phone.
import assert from 'node:assert/strict'
import { after, afterEach, before, describe, test } from 'node:test'
import { consoleRoutes } from '../../consoleRoutes.js'
import { buy } from '../../shopper.js'
import { assertRouteAccessible } from '../support/accessible.js'
import { createProduct, followOrder, replayDeadLetter } from '../support/consoleJourneys.js'
import { caller, logInAsOperator, placeOrder, poison, stick, unsend } from '../support/operator.js'
import { load, navigate } from '../support/settled.js'
import { IS_EXHAUSTIVE, PHONE, openShop, visitor } from '../support/shop.js'

let shop, order, poisoned
before(async () => {
  shop = await openShop()
  const customer = await caller(shop, 'demo@prost.example', 'demo-password')
  await unsend(shop, await placeOrder(customer))
  await stick(shop, await placeOrder(customer, 'pm_card_chargeDeclined'))
  order = await orderInBrowser()
  poisoned = await poison(await caller(shop, 'admin@prost.example', 'admin-password'))
})
after(() => shop?.close())

/** Places an order through the storefront, and returns its id and the trace id that the browser sent. */
async function orderInBrowser() {
  const { page, leave } = await visitor(shop)
  let trace
  page.on('request', (request) => {
    if (request.postData()?.includes('mutation Checkout')) trace = request.headers().traceparent.split('-')[1]
  })
  await buy(page)
  const id = new URL(page.url()).pathname.split('/').at(-1)
  await leave()
  return { id, trace }
}

/** Logs an operator in for the tests of the enclosing group. */
function operatorVisit(look) {
  const visit = {}
  before(async () => {
    Object.assign(visit, await visitor(shop, look))
    await logInAsOperator(visit.page)
  })
  after(() => visit.leave?.())
  return visit
}

/** Leaves the previous page and its dialogs without starting the app again. The way leads over a search for nothing. */
async function switchTo(page, path) {
  await navigate(page, '/console/find')
  await navigate(page, path)
}

describe('pages', () => {
  const visit = operatorVisit({ device: 'phone' })
  // Some routes end with unsaved changes.
  before(() => visit.page.on('dialog', (dialog) => dialog.accept()))
  // Mocked responses must not reach the next page, and they turn the browser's cache off.
  afterEach(() => visit.page.unrouteAll({ behavior: 'wait' }))

  for (const route of consoleRoutes) {
    test(`${route.name} is accessible`, async () => {
      visit.complaints.length = 0
      await assertRouteAccessible(visit.page, route, IS_EXHAUSTIVE ? load : switchTo)
      assert.deepEqual(visit.complaints, [])
    })
  }
})

// console.test.js does the same on a desktop.
describe('on a phone', () => {
  const visit = operatorVisit(PHONE)
  test('a product is created', () => createProduct(visit.page, 'PHONE-1'))
  test('an order is followed', () => followOrder(visit.page, order))
  test('a dead letter is replayed', () => replayDeadLetter(visit.page, poisoned.eventId))
})
