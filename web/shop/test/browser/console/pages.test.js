// Every console page has no axe violation, no content security policy violation and no horizontal overflow.
// Also the most common admin tasks on a phone.
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { consoleRoutes } from '../../consoleRoutes.js'
import { buy } from '../../shopper.js'
import { assertRouteAccessible } from '../support/accessible.js'
import { createProduct, followOrder, replayDeadLetter } from '../support/consoleJourneys.js'
import { askAs, caller, logInAsOperator, placeOrder, poison, stick, unsend } from '../support/operator.js'
import { navigate } from '../support/settled.js'
import { IS_EXHAUSTIVE, PHONE, openShop, visitor } from '../support/shop.js'

let shop, order, poisoned
before(async () => {
  shop = await openShop()
  await orderAsGuest('mistyped@prost.example')
  const leaving = await orderAsGuest('deleted@prost.example')
  await leaving('mutation { deleteAccount(input: {}) { done } }')
  const customer = await caller(shop, 'demo@prost.example', 'demo-password')
  await unsend(shop, await placeOrder(customer))
  await stick(shop, await placeOrder(customer, 'pm_card_chargeDeclined'))
  order = await orderInBrowser()
  poisoned = await poison(await caller(shop, 'admin@prost.example', 'admin-password'))
})
after(() => shop?.close())

/** Returns a function that sends GraphQL requests as that guest. */
async function orderAsGuest(email) {
  const { continueAsGuest } = await askAs(shop)(`mutation { continueAsGuest(input: { email: "${email}" }) { token } }`)
  const guest = askAs(shop, continueAsGuest.token)
  await placeOrder(guest)
  return guest
}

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

const isSamePage = (one, other) => one.path === other.path && one.prepare === other.prepare

/** Checks a dialog's route on its page, which is already shown. */
async function assertDialogAccessible(page, { name, openDialog }) {
  const dialog = page.getByRole('dialog')
  if ((await dialog.count()) > 0) await page.keyboard.press('Escape')
  await dialog.waitFor({ state: 'detached' })
  await assertRouteAccessible(page, { name, prepare: openDialog })
}

async function assertPageAccessible(page, route) {
  // Mocked responses must not reach this page, and they turn the browser's cache off.
  await page.unrouteAll({ behavior: 'wait' })
  if (IS_EXHAUSTIVE) return assertRouteAccessible(page, route)
  // A search for nothing replaces the previous page and its dialogs, without starting the app again.
  await navigate(page, '/console/find')
  await assertRouteAccessible(page, route, navigate)
}

describe('pages', () => {
  const visit = operatorVisit({ device: 'phone' })
  // Some routes end with unsaved changes.
  before(() => visit.page.on('dialog', (dialog) => dialog.accept()))
  let shown

  for (const route of consoleRoutes) {
    test(`${route.name} is accessible`, async () => {
      visit.complaints.length = 0
      const isShown = !IS_EXHAUSTIVE && route.base && shown && isSamePage(shown, route.base)
      shown = undefined
      await (isShown ? assertDialogAccessible : assertPageAccessible)(visit.page, route)
      shown = route.base ?? route
      assert.deepEqual(visit.complaints, [])
    })
  }
})

describe('on a phone', () => {
  const visit = operatorVisit(PHONE)
  // console.test.js does this on a desktop.
  if (IS_EXHAUSTIVE) test('a product is created', () => createProduct(visit.page, 'PHONE-1'))
  test('an order is followed', () => followOrder(visit.page, order))
  test('a dead letter is replayed', () => replayDeadLetter(visit.page, poisoned.eventId))
})
