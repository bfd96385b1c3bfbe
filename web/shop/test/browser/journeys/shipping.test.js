// Shipping zones and tax: set in the console, shown before payment, and stored with the order.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { after, before, test } from 'node:test'
import { ADDRESS, beginCheckout, becomeCustomer, enterAndQuote, enterDetails, fillCart } from '../../shopper.js'
import { chooseRare } from '../support/consoleJourneys.js'
import { assertAccessible } from '../support/accessible.js'
import { focusIsOn } from '../support/keys.js'
import { caller, placeOwnOrder, visitConsole } from '../support/operator.js'
import { PHONE, openShop, visitor } from '../support/shop.js'

let shop, operator
before(async () => {
  shop = await openShop()
  operator = await caller(shop, 'admin@prost.example', 'admin-password')
})
after(() => shop?.close())

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()
const euros = (amount) => ({ amount, currencyCode: 'EUR' })
const GERMANY = { countryCode: 'DE', shipping: euros('4.90'), taxPercent: '19', taxIncluded: true }
const AMERICA = { countryCode: 'US', shipping: euros('30.00'), taxPercent: '8.25', taxIncluded: false }

async function set(destination) {
  const mutation = 'mutation ($input: SetDestinationInput!) { setDestination(input: $input) { userErrors { code } } }'
  const { setDestination } = await operator(mutation, { input: destination })
  assert.deepEqual(setDestination.userErrors, [])
}

async function remove(countryCode) {
  const mutation = 'mutation ($input: RemoveDestinationInput!) { removeDestination(input: $input) { userErrors { code } } }'
  await operator(mutation, { input: { countryCode, currencyCode: 'EUR' } })
}

/** The amount of a labelled row of a price breakdown, in cents. */
const cents = async (part, name) => {
  const row = part.locator('dl > div').filter({ has: part.page().getByText(name, { exact: true }) })
  const text = await row.locator('dd').getByText(/^€/).innerText()
  return Math.round(Number(text.replace(/[€,]/g, '')) * 100)
}

test('a shipping zone is added, edited and removed', () =>
  visitConsole(shop, '/console/destinations', async (page) => {
    const dialog = page.getByRole('dialog')
    await page.getByText('No shipping zones').waitFor()
    await page.getByRole('button', { name: 'Add shipping zone' }).click()
    await dialog.getByText('your shop ships only to the listed zones').waitFor()
    await dialog.getByLabel('Country').selectOption('Austria')
    await dialog.getByLabel('Shipping rate').fill('much')
    await dialog.getByText('Enter an amount like 4.90.').waitFor()
    await dialog.getByRole('button', { name: 'Save' }).click()
    await dialog.getByText('To save, complete or correct “Shipping rate”.').waitFor()
    await dialog.getByLabel('Shipping rate').fill('9,5')
    await dialog.getByLabel('Free shipping over').fill('90')
    await dialog.getByLabel('Tax rate').fill('20')
    await dialog.getByRole('button', { name: 'Save' }).click()
    const zone = page.getByRole('region', { name: 'Austria, EUR' })
    await zone.getByText('€9.50').waitFor()
    await zone.getByText('Free over €90.00').waitFor()
    await zone.getByText('20%, included').waitFor()

    await page.getByRole('button', { name: 'Edit Austria, EUR' }).click()
    await dialog.getByText('This replaces the zone’s current settings.').waitFor()
    await dialog.getByLabel('Free shipping over').fill('')
    await dialog.getByRole('button', { name: 'Save' }).click()
    await dialog.waitFor({ state: 'detached' })
    await zone.getByText('Free over').waitFor({ state: 'detached' })

    await page.getByRole('button', { name: 'Remove Austria, EUR' }).click()
    await dialog.getByText(/This is the only zone.+shipping methods are deleted too/).waitFor()
    await dialog.getByRole('button', { name: 'Remove' }).click()
    await page.getByText('No shipping zones').waitFor()
  }))

test('on a phone, shipping and tax follow the chosen country, and the order keeps them', async () => {
  await Promise.all([GERMANY, AMERICA].map(set))
  const { page, complaints, leave } = await visitor(shop, PHONE)
  await fillCart(page, { token: await becomeCustomer(page) })
  await page.goto('/cart')
  await page.getByText('Shipping calculated at checkout').waitFor()
  await page.getByText('Total before tax').waitFor()
  await page.getByRole('link', { name: 'Check out' }).click()
  await heading(page, 'Checkout')

  const country = page.getByRole('combobox', { name: 'Country' })
  await country.waitFor()
  assert.deepEqual(await country.locator('option').allInnerTexts(), ['Germany', 'United States'])
  const summary = page.getByRole('region', { name: 'Order summary' })
  await summary.getByText('€4.90').waitFor()
  await summary.getByText('Included tax').waitFor()
  await country.selectOption('United States')
  await summary.getByText('€30.00').waitFor()
  const [subtotal, tax, total] = [await cents(summary, 'Subtotal'), await cents(summary, 'Tax'), await cents(summary, 'Total')]
  assert.equal(tax, Math.round((subtotal + 3000) * 0.0825))
  assert.equal(total, subtotal + 3000 + tax)
  await assertAccessible(page)

  await enterDetails(page)
  await page.reload()
  const button = page.getByRole('button', { name: /^Pay now/ })
  assert.equal(Math.round(Number((await button.innerText()).replace(/[^\d.]/g, '')) * 100), total)
  await button.click()
  await heading(page, 'Order confirmed')
  assert.equal(await cents(page.getByRole('main'), 'Shipping'), 3000)
  assert.equal(await cents(page.getByRole('main'), 'Total'), total)
  assert.deepEqual(complaints, [])
  await leave()
})

test('a zone removed during checkout is an error at the country, and another country works', async () => {
  await Promise.all([GERMANY, AMERICA].map(set))
  const { page, complaints, leave } = await visitor(shop)
  await beginCheckout(page)
  await enterAndQuote(page)
  await remove('DE')
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await page.getByText('We don’t ship to this country.').waitFor()
  const country = page.getByRole('combobox', { name: 'Country' })
  assert.equal(await country.getAttribute('aria-invalid'), 'true')
  await focusIsOn(page, country)
  assert.equal(await page.getByLabel('Full name').inputValue(), ADDRESS.fullName)
  const summary = page.getByRole('region', { name: 'Order summary' })
  await summary.getByText('–', { exact: true }).first().waitFor()

  await page.getByRole('button', { name: 'Check your shipping details' }).click()
  await focusIsOn(page, country)
  await country.selectOption('United States')
  await page.getByText('We don’t ship to this country.').waitFor({ state: 'detached' })
  await page.getByRole('combobox', { name: 'State' }).selectOption('New York')
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await heading(page, 'Order confirmed')
  assert.deepEqual(complaints, [])
  await leave()
})

test('the summary keeps its height while the charges load', async () => {
  await Promise.all([GERMANY, AMERICA].map(set))
  const { page, leave } = await visitor(shop)
  await beginCheckout(page)
  const summary = page.getByRole('region', { name: 'Order summary' })
  await summary.getByText('€4.90').waitFor()
  const { height } = await summary.locator('dl').boundingBox()
  let respond
  const isHeld = new Promise((resolve) => (respond = resolve))
  await page.route('**/graphql', async (route) => {
    if (route.request().postDataJSON().operationName === 'Charges') await isHeld
    await route.continue()
  })
  await page.reload()
  await summary.locator('dl[aria-busy=true]').waitFor()
  assert.equal((await summary.locator('dl').boundingBox()).height, height)
  respond()
  await summary.getByText('€4.90').waitFor()
  assert.equal((await summary.locator('dl').boundingBox()).height, height)
  await page.unrouteAll({ behavior: 'wait' })
  await leave()
})

test('a shop that ships everywhere asks for each country’s fields, keeps autofilled values, and prints the layout', async () => {
  await set({ ...AMERICA, countryCode: null })
  await set(GERMANY)
  const { page, complaints, leave } = await visitor(shop)
  await beginCheckout(page)
  const field = (token) => page.locator(`[autocomplete="${token}"]`)
  assert.ok((await field('shipping country').locator('option').count()) >= 249)

  // As autofill does: all fields at once. The region, which the German form does not show, comes before the country.
  const profile = {
    'address-level1': 'Oregon',
    country: 'US',
    name: 'Ada Lovelace',
    organization: 'Engines Inc.',
    'address-line1': '1 Main Street',
    'address-level2': 'Portland',
    'postal-code': 'hello',
  }
  await page.evaluate((values) => {
    for (const [token, value] of Object.entries(values)) {
      const input = Object.assign(document.querySelector(`[autocomplete="shipping ${token}"]`), { value })
      for (const type of ['input', 'change']) input.dispatchEvent(new Event(type, { bubbles: true }))
    }
  }, profile)
  await page.getByRole('combobox', { name: 'State' }).waitFor()
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await page.getByText('Enter a valid postal code, such as 95014.').waitFor()
  await page.getByLabel('ZIP code').fill('97201')

  await page.getByRole('checkbox', { name: 'Use a different billing address' }).click()
  const billing = page.getByRole('group', { name: 'Billing address' })
  await field('billing country').selectOption('Qatar')
  await billing.getByLabel('ZIP code').waitFor({ state: 'detached' })
  await field('billing name').fill('Charles Babbage')
  await field('billing address-line1').fill('2 Corniche Street')
  await billing.getByLabel('City').fill('Doha')
  await assertAccessible(page)
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await heading(page, 'Order confirmed')
  await page.getByText('Doha').waitFor()
  const id = new URL(page.url()).pathname.split('/').at(-1)
  assert.deepEqual(complaints, [])
  await leave()

  await visitConsole(shop, `/console/orders/${id}/slip`, async (slip) => {
    for (const line of ['Engines Inc.', 'Portland, OR 97201', 'United States']) await slip.getByText(line).waitFor()
  })
  await remove(null)
})

/** Starts an app on loopback. `replies` has a function of the request's data for each type. */
async function startApp(t, replies) {
  const server = createServer(async (request, response) => {
    const { type, data } = await json(request)
    response.end(JSON.stringify(replies[type](data)))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => server.close().closeAllConnections())
  return `http://127.0.0.1:${server.address().port}`
}

test('an app that is added in the console gives an order its rate, tax, rule and payment', async (t) => {
  const rates = [{ name: 'City tax', percent: '5' }]
  const replies = {
    'shipping.rates': ({ shippingAddress }) => ({ options: shippingAddress.line1 ? [{ id: 'bike', name: 'Cargo bike', price: euros('7.00') }] : [] }),
    'tax.rates': () => ({}),
    'checkout.validate': ({ shippingAddress }) => ({ errors: shippingAddress.phone ? [] : [{ message: 'Enter a <b>phone</b> number.' }] }),
    'payment.create': ({ amount }) => ({ status: 'paid', reference: 'p1', test: true, amount }),
    'payment.get': (data) => replies['payment.create'](data),
  }
  const url = await startApp(t, replies)
  await set(GERMANY)
  await visitConsole(shop, '/console/apps', async (admin) => {
    const dialog = admin.getByRole('dialog')
    await admin.getByRole('button', { name: 'Add app' }).click()
    await dialog.getByRole('textbox', { name: 'Name' }).fill('Velo')
    await dialog.getByLabel('URL').fill(url)
    for (const box of await dialog.getByRole('group', { name: 'Capabilities' }).getByRole('checkbox').all()) await box.check()
    await dialog.getByRole('checkbox', { name: /^Discounts/ }).uncheck()
    await dialog.getByRole('button', { name: 'Add app' }).click()
    await dialog.getByText(/^whsec_/).waitFor()
    await dialog.getByRole('button', { name: 'Done' }).click()

    const { page, complaints, leave } = await visitor(shop)
    await beginCheckout(page)
    await enterDetails(page, 'Velo')
    await page.getByRole('radio', { name: 'Cargo bike' }).waitFor()
    await page.getByText('We couldn’t calculate the tax.').waitFor()
    replies['tax.rates'] = ({ lines }) => ({ lines: lines.map(({ id }) => ({ id, rates })), shipping: { rates } })
    await page.getByRole('radio', { name: 'Cargo bike' }).check()
    await page.getByRole('button', { name: /^Pay now/ }).click()
    await page.getByText('Enter a <b>phone</b> number.').waitFor()
    await page.getByLabel('Phone').fill('030 123456')
    await page.getByRole('button', { name: /^Pay now/ }).click()
    await heading(page, 'Order confirmed')
    for (const text of ['Cargo bike', 'Included City tax', 'Velo']) await page.getByText(text, { exact: true }).first().waitFor()
    assert.deepEqual(complaints, [])
    await leave()

    await admin.getByRole('row', { name: /tax\.rates.+lines is required/ }).first().waitFor()
    await assertAccessible(admin)
    await chooseRare(admin, 'Delete')
    await dialog.getByRole('button', { name: 'Delete' }).click()
    await admin.getByText('No apps').waitFor()
  })
  await remove('DE')
})

test('an app’s panels and actions appear as text in the console and the account, while another app hangs', async (t) => {
  const credited = new Set()
  const keys = []
  const url = await startApp(t, {
    'panel.list': () => ({
      panels: ['order', 'product', 'customer', 'account'].map((place) => ({ place, title: 'Loyalty' })),
      actions: [
        { id: 'bonus', place: 'customer', label: 'Add 100 points', confirm: 'The customer can spend them at once.' },
        { id: 'close', place: 'customer', label: 'Close card' },
        { id: 'slip', place: 'order', label: 'Print voucher' },
      ],
    }),
    'panel.get': ({ order, product, customer }) => ({
      text: '<b>100 points</b> are worth €1.',
      rows: [
        { label: 'Balance', value: `${100 * credited.size} points` },
        { label: 'About', value: order?.number ?? product?.name ?? customer.id },
        { label: 'Email', value: customer?.email ?? 'not verified' },
        { label: 'Terms', url: 'https://loyalty.example/terms' },
      ],
      hiddenActionIds: ['close'],
    }),
    'action.run': ({ actionId, key }) => {
      keys.push(key)
      if (actionId === 'slip') return { url: `${shop.origin}/robots.txt` }
      credited.add(key)
      return keys.length === 1 ? {} : { message: 'Points <i>added</i>.' }
    },
  })
  const waiting = []
  const slow = createServer((_, response) => waiting.push(response))
  await once(slow.listen(0, '127.0.0.1'), 'listening')
  t.after(() => slow.close().closeAllConnections())

  await set(GERMANY)
  const { page, complaints, leave } = await visitor(shop, PHONE)
  const orderId = await placeOwnOrder(page)
  const { order } = await operator('query ($id: ID!) { order(id: $id) { number customer { id } items { product { id name } } } }', { id: orderId })
  for (const [name, address] of [['Slow', `http://127.0.0.1:${slow.address().port}`], ['Stamp card', url]]) {
    const input = { name, url: address, capabilities: ['PANELS'] }
    await operator('mutation ($input: CreateAppInput!) { createApp(input: $input) { secret } }', { input })
  }

  await visitConsole(shop, `/console/customers/${order.customer.id}`, async (admin) => {
    const [panel, dialog] = [admin.getByRole('region', { name: 'Loyalty' }), admin.getByRole('dialog')]
    await panel.getByText('<b>100 points</b> are worth €1.').waitFor()
    await admin.getByRole('region', { name: 'Slow' }).getByText('Waiting for the app…').waitFor()
    for (const response of waiting) response.writeHead(500).end()
    await admin.getByRole('region', { name: 'Slow' }).getByText('This app is unavailable right now.').waitFor()
    assert.deepEqual(await panel.getByRole('button').allInnerTexts(), ['Add 100 points'])
    for (const text of [order.customer.id, 'not verified']) await panel.getByText(text).waitFor()

    await panel.getByRole('button').click()
    await dialog.getByRole('button', { name: 'Add 100 points' }).click()
    await dialog.getByText(/^The app didn’t confirm this action/).waitFor()
    await dialog.getByRole('button', { name: 'Add 100 points' }).click()
    await panel.getByText('Points <i>added</i>.').waitFor()
    await panel.getByText('100 points', { exact: true }).first().waitFor()
    assert.deepEqual(keys, [keys[0], keys[0]])
    await assertAccessible(admin)

    slow.removeAllListeners('request').on('request', (_, response) => response.end('{"panels": []}'))
    await admin.goto(`/console/orders/${orderId}`)
    await panel.getByText(order.number).waitFor()
    const [tab] = await Promise.all([admin.context().waitForEvent('page'), panel.getByRole('button').click()])
    await tab.waitForURL('**/robots.txt')
    await tab.close()
    await panel.getByRole('link', { name: 'Open link' }).waitFor()
    await admin.goto(`/console/products/${order.items[0].product.id}`)
    await panel.getByText('Balance').waitFor()
  })

  await page.goto('/account')
  await page.getByRole('heading', { name: 'Loyalty' }).waitFor()
  for (const text of [order.customer.id, 'not verified']) await page.getByText(text).waitFor()
  assert.equal(await page.getByRole('main').getByRole('link', { name: 'Terms' }).getAttribute('href'), 'https://loyalty.example/terms')
  await assertAccessible(page)
  await leave()
  assert.deepEqual(complaints, [])
})
