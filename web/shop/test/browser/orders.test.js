// The order's page while the order lives: live, cut off, without live news at all; and cancelled.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { beginCheckout, buy, enterDetails } from '../shopper.js'
import { caller, holdPayments, placeOrder, visitConsole } from './operator.js'
import { LOOKS, openShop, visitor } from './shop.js'

let shop
before(async () => (shop = await openShop()))
after(() => shop?.close())

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()

/** Places an order whose payment stays pending until the returned function is called. */
async function orderUnpaid(t, page) {
  await beginCheckout(page)
  await enterDetails(page)
  const pay = await holdPayments(shop)
  t.after(pay)
  await page.getByRole('button', { name: /^Order and pay/ }).click()
  await page.getByText('Asking the bank').waitFor()
  await page.getByText('Stock held').waitFor()
  return pay
}

/** Lets the page read its order once; from then on nothing but live news tells it more, until it is released. */
async function holdReads(page) {
  let reads = 0
  let release
  const released = new Promise((resolve) => (release = resolve))
  await page.route('**/graphql', async (route) => {
    if (route.request().postDataJSON().operationName === 'Order' && ++reads > 1) await released
    await route.continue()
  })
  return async () => {
    release()
    await page.unrouteAll({ behavior: 'wait' })
  }
}

test('each step shows as it happens, by live news alone', async (t) => {
  const { page, complaints, leave } = await visitor(shop)
  const release = await holdReads(page)
  const pay = await orderUnpaid(t, page)
  await heading(page, 'We are on it')
  await pay()
  await heading(page, 'It is yours')
  await release()
  await page.getByText('What happened, service by service').click()
  await page.getByText('The payment went through').waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})

test('a lost live connection is said, and made up for', async (t) => {
  const { page, leave } = await visitor(shop)
  const sockets = []
  let isOpen = true
  await page.routeWebSocket('**/graphql', (socket) => {
    if (!isOpen) return socket.close({ code: 4900, reason: 'lost' })
    sockets.push(socket)
    socket.connectToServer()
  })
  const release = await holdReads(page)
  const pay = await orderUnpaid(t, page)
  const opened = sockets.length
  isOpen = false
  await Promise.all(sockets.map((socket) => socket.close({ code: 4900, reason: 'lost' })))
  await page.getByText('The connection is lost.').waitFor()
  await pay()
  isOpen = true
  await heading(page, 'It is yours')
  assert.ok(sockets.length > opened, 'it has connected again')
  await release()
  assert.equal(await page.getByText('The connection is lost.').count(), 0)
  await leave()
})

test('without live news the page asks again and again', async (t) => {
  const { page, leave } = await visitor(shop)
  await page.routeWebSocket('**/graphql', (socket) => socket.close({ code: 4900, reason: 'blocked' }))
  const pay = await orderUnpaid(t, page)
  await pay()
  await heading(page, 'It is yours')
  await leave()
})

test('a page that was offline catches up', async (t) => {
  const { page, context, leave } = await visitor(shop)
  const pay = await orderUnpaid(t, page)
  await context.setOffline(true)
  await page.getByText('The connection is lost.').waitFor()
  await pay()
  await context.setOffline(false)
  await heading(page, 'It is yours')
  await leave()
})

for (const look of LOOKS) {
  test(`on a ${look.device}, ${look.theme}: an order can be cancelled until it is sent, and the money comes back`, async () => {
    const { page, complaints, leave } = await visitor(shop, look)
    await buy(page)
    await page.getByRole('button', { name: 'Cancel this order' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Keep the order' }).click()
    await page.getByRole('button', { name: 'Cancel this order' }).click()
    await page.getByLabel('Why, if you like to say').fill('Thirsty no more')
    await page.getByRole('button', { name: 'Cancel the order' }).click()
    await heading(page, 'It is cancelled')
    await page.getByText(/paid back on/).waitFor()
    await page.getByText('Back on the shelf', { exact: true }).waitFor()
    assert.equal(await page.getByRole('button', { name: 'Cancel this order' }).count(), 0)
    assert.deepEqual(complaints, [])
    await leave()
  })
}

const SHIP = 'mutation ($input: ShipOrderInput!) { shipOrder(input: $input) { userErrors { code } } }'

test('a wrong address is corrected until the order is sent, and then nobody thinks it was', async () => {
  const operator = await caller(shop, 'admin@prost.example', 'admin-password')
  const { page, complaints, leave } = await visitor(shop)
  await buy(page)
  const town = page.getByRole('dialog').getByLabel('Town')
  const correct = async (name) => {
    await page.getByRole('button', { name: 'Correct the address' }).click()
    await town.fill(name)
    await page.getByRole('button', { name: 'Send it there' }).click()
  }
  await correct(' ')
  await page.getByText('Which town?').waitFor()
  await town.fill('Potsdam')
  await page.getByRole('button', { name: 'Send it there' }).click()
  await page.getByText('10115 Potsdam').waitFor()
  await page.reload()
  await page.getByText('10115 Potsdam').waitFor()
  await page.getByText('What happened, service by service').click()
  await page.getByText('The address was corrected').waitFor()

  await operator(SHIP, { input: { id: new URL(page.url()).pathname.split('/').at(-1) } })
  await correct('Leipzig')
  await page.getByText('Only its carrier can still redirect it.').waitFor()
  await page.getByRole('button', { name: 'Leave it as it is' }).click()
  await page.getByText('10115 Potsdam').waitFor()
  await page.getByText('Correct the address').waitFor({ state: 'detached' })
  assert.deepEqual(complaints, [])
  await leave()
})

test('an operator corrects an address, too, and the trail says so', async () => {
  const id = await placeOrder(await caller(shop, 'demo@prost.example', 'demo-password'))
  await visitConsole(shop, `/console/orders/${id}`, async (page) => {
    await page.getByRole('button', { name: 'Correct address' }).click()
    await page.getByRole('dialog').getByLabel('Street and number').fill('Am Hof 11')
    await page.getByRole('button', { name: 'Send it there' }).click()
    await page.getByText('Am Hof 11', { exact: true }).waitFor()
    await page.getByText('Corrected an address').waitFor()
  })
})

test('an order is put into the cart once more, and another tab learns of it', async () => {
  const { page, context, leave } = await visitor(shop)
  await buy(page)
  const other = await context.newPage()
  await other.goto('/')
  await other.getByRole('button', { name: 'Cart, empty' }).waitFor()
  await page.getByRole('button', { name: 'Order again' }).click()
  await page.getByRole('dialog', { name: 'Your cart' }).getByText('1 item').waitFor()
  await other.evaluate(() => window.dispatchEvent(new Event('blur')))
  await other.evaluate(() => window.dispatchEvent(new Event('focus')))
  await other.getByRole('button', { name: 'Cart, 1 item' }).waitFor()
  await leave()
})

test('orders of others do not exist', async () => {
  const { page, leave } = await visitor(shop)
  await buy(page)
  const theirs = page.url()
  await page.context().clearCookies()
  await page.goto('/login')
  await page.getByRole('button', { name: 'Enter as a customer' }).click()
  await page.getByRole('button', { name: 'Account', exact: true }).waitFor()
  await page.goto(theirs)
  await page.getByText('There is no such order in your account.').waitFor()
  await leave()
})
