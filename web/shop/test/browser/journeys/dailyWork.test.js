// A phone order from the call to the parcel, and the caller's view of it. DEVICE=phone runs it at phone width, and
// SHOTS=folder saves each screen.
import assert from 'node:assert/strict'
import { Buffer } from 'node:buffer'
import { env } from 'node:process'
import { after, before, test } from 'node:test'
import { anyProduct, ask, becomeCustomer } from '../../shopper.js'
import { chooseRare } from '../support/consoleJourneys.js'
import { assertAccessible } from '../support/accessible.js'
import { openMailbox } from '../support/mailbox.js'
import { logInAsOperator, numberOf, placeOrder, until } from '../support/operator.js'
import { settled } from '../support/settled.js'
import { openShop, visitor } from '../support/shop.js'

const EMAIL = 'anna@example.com'
const TECHNICAL = /\b[0-9a-f]{8}-[0-9a-f]{4}|\b01[0-9a-f]{6}\b|guest-[0-9a-f]|saga|compensat|correlation/i
const device = env.DEVICE ?? 'desktop'

let shop, mailbox
before(async () => {
  mailbox = await openMailbox()
  shop = await openShop({ settings: ({ origin }) => ({ SMTP_URL: mailbox.url, MAIL_FROM: 'orders@shop.test', SHOP_URL: origin }) })
})
after(async () => {
  await shop?.close()
  mailbox?.close()
})

const heading = (page, name) => page.getByRole('heading', { level: 1, name })
const press = (scope, name) => scope.getByRole('button', { name }).click()

let screens = 0
/** Waits for an element, and asserts that its page shows nothing technical, tooltips included. */
async function sees(name, element) {
  const page = element.page()
  await element.waitFor()
  await settled(page)
  const texts = await page.evaluate(() => [document.title, document.body.innerText, ...[...document.querySelectorAll('[title]')].map(({ title }) => title)])
  if (env.SHOTS) await page.screenshot({ path: `${env.SHOTS}/${device}-${String(++screens).padStart(2, '0')}-${name}.png`, fullPage: true })
  assert.doesNotMatch(texts.join('\n'), TECHNICAL)
}

async function linkIn(subject) {
  const find = () => mailbox.emails.find((email) => email.includes(`Subject: ${subject}`))
  await until(find)
  return find().match(/http:\S+#token=[\w.-]+/)[0]
}

/** Returns the order's number. */
async function orderAsGuest(page) {
  const { continueAsGuest } = await ask(page, `mutation { continueAsGuest(input: { email: "${EMAIL}" }) { token } }`)
  await page.context().clearCookies()
  const guest = (query, variables) => ask(page, query, variables, continueAsGuest.token)
  return numberOf(guest, await placeOrder(guest))
}

async function findCaller(page, numbers) {
  await logInAsOperator(page)
  await sees('overview', heading(page, 'Overview'))
  await page.getByRole('searchbox').fill('ohm')
  await page.keyboard.press('Enter')
  const caller = page.getByRole('table', { name: 'Customers' }).getByRole('link', { name: 'Anna Ohm' })
  await sees('search', caller)
  await caller.click()
  await sees('customer', heading(page, 'Anna Ohm'))
  for (const name of numbers) await page.getByRole('link', { name }).waitFor()
}

/** Returns the order's number. */
async function enterOrder(page) {
  const { name } = await anyProduct(page)
  await page.getByRole('link', { name: 'Create order' }).click()
  await page.getByRole('combobox', { name: 'Add a product' }).fill(name)
  const product = page.getByRole('option', { name }).first()
  await sees('product-search', product)
  await product.click()
  await page.getByLabel('Quantity').fill('3')
  await page.getByLabel('Unit price').fill('7.50')
  await press(page, 'Add details')
  await page.getByPlaceholder('Key', { exact: true }).fill('Engraving')
  await page.getByPlaceholder('Value', { exact: true }).fill('For Anna')
  await page.getByLabel('Shipping price').fill('2')
  await sees('draft', page.getByText('€24.50'))
  await assertAccessible(page)
  await press(page, 'Continue to payment')
  await page.getByRole('radio', { name: 'Payment link' }).check()
  await sees('payment-choice', page.getByRole('dialog', { name: '€24.50' }))
  await press(page, 'Send payment link')
  await sees('order', heading(page, /P-\d+/))
  await page.getByText('For Anna').first().waitFor()
  return (await heading(page).innerText()).match(/P-\d+/)[0]
}

async function payByLink(page, number) {
  await page.goto(await linkIn(`Pay for order ${number}`))
  await sees('payment-link', page.getByRole('button', { name: 'Pay now · €24.50' }))
  await press(page, 'Pay now')
  await sees('payment-page', heading(page, 'Test payment'))
  await press(page, /^Pay$/)
  await sees('paid', heading(page, 'Order confirmed'))
}

async function shipFromFile(page, numbers) {
  await page.goto('/console/orders')
  await sees('orders', page.getByRole('link', { name: numbers[0] }))
  await chooseRare(page, 'Import tracking')
  const dialog = page.getByRole('dialog')
  const rows = ['Order number,Carrier,Tracking number', ...numbers.map((number, at) => `${number},UPS,1Z99${at}`)]
  await dialog.locator('input[type=file]').setInputFiles({ name: 'labels.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\n')) })
  await sees('tracking-preview', dialog.getByRole('button', { name: 'Mark 3 orders as shipped' }))
  await press(dialog, 'Mark 3 orders as shipped')
  await sees('shipped', dialog.getByText('3 of 3 shipped'))
}

async function recoverGuestOrders(page, numbers) {
  await becomeCustomer(page, EMAIL)
  await page.goto('/orders')
  await press(page, 'Send confirmation link')
  await sees('confirmation-sent', page.getByText(`We’ve sent a link to ${EMAIL}`))
  await page.getByText('No orders yet').waitFor()

  await page.context().clearCookies()
  await page.goto(await linkIn('Confirm your email'))
  await sees('login', heading(page, 'Log in'))
  assert.equal(new URL(page.url()).search, '?next=/verify-email')
  await page.getByLabel('Email').fill(EMAIL)
  await page.getByLabel('Password').fill('correct-horse')
  await page.keyboard.press('Enter')
  await sees('confirmed', heading(page, 'Email address confirmed'))
  await page.getByRole('main').getByRole('link', { name: 'Your orders' }).click()
  await sees('guest-orders', page.getByRole('link', { name: numbers[0] }))
  assert.equal(await page.getByRole('main').getByRole('listitem').filter({ hasText: 'Shipped' }).count(), numbers.length)
  await page.getByRole('link', { name: numbers[0] }).click()
  await sees('guest-order', page.getByText('1Z990'))
}

test('a caller’s order is entered, paid by link and shipped from a file, and shows after they confirm their email', async () => {
  const [staff, shopper] = [await visitor(shop, { device }), await visitor(shop, { device })]
  const earlier = [await orderAsGuest(shopper.page), await orderAsGuest(shopper.page)]
  await findCaller(staff.page, earlier)
  const number = await enterOrder(staff.page)
  await payByLink(shopper.page, number)
  await shipFromFile(staff.page, [number, ...earlier])
  await recoverGuestOrders(shopper.page, [number, ...earlier])
  assert.deepEqual([...staff.complaints, ...shopper.complaints], [])
})
