// A demo becomes the merchant's own shop: an own admin, no demo data, a test email, live, and a first sale through Stripe.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { beginCheckout, enterDetails } from '../shopper.js'
import { assertAccessible } from './accessible.js'
import { openMailbox } from './mailbox.js'
import { caller, logInAsOperator, until } from './operator.js'
import { openShop, visitor } from './shop.js'
import { openStripe } from './stripe.js'

let shop, mailbox, stripe
before(async () => {
  mailbox = await openMailbox()
  stripe = await openStripe()
  const settings = ({ origin }) => ({ ...stripe.env, SMTP_URL: mailbox.url, MAIL_FROM: 'shop@example.com', SHOP_URL: origin })
  shop = await openShop({ settings })
  await stripe.sendWebhooksTo(shop.origin)
})
after(async () => {
  await shop?.close()
  await mailbox?.close()
  stripe?.close()
})

test('the demo admin cannot lock themselves out', async () => {
  const { page, leave } = await visitor(shop)
  await logInAsOperator(page)
  await page.getByRole('link', { name: 'Open checklist' }).click()
  await page.getByRole('button', { name: 'Go live' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByText('The demo products are still for sale.').waitFor()
  assert.equal(await dialog.getByRole('button', { name: 'Go live anyway' }).isDisabled(), true)
  await dialog.getByRole('link', { name: 'Create your own admin account first.' }).click()
  await page.getByRole('heading', { name: 'Create your admin account' }).waitFor()
  await leave()
})

test('a setup link leads to the checklist, and from there to a live shop', async () => {
  const { page, complaints, leave } = await visitor(shop)
  const { stdout } = await shop.prost('users', 'setup-link')
  await page.goto(stdout.match(/\/setup#token=\w+/)[0])
  await page.getByLabel('Email').fill('ada@example.com')
  await page.getByLabel('Username').fill('ada')
  await page.getByLabel('Password').fill('correct horse')
  await page.getByRole('button', { name: 'Create admin account' }).click()
  await page.getByText('2 of 7 steps done.').waitFor()

  await page.getByRole('button', { name: 'Test Stripe connection' }).click()
  await page.getByText('Stripe accepted the key.').waitFor()

  await page.getByRole('button', { name: 'Send test email' }).click()
  await page.getByText('The mail server accepted an email to ada@example.com.').waitFor()
  await until(() => mailbox.emails.some((email) => email.includes('Test email')))
  await assertAccessible(page)

  const dialog = page.getByRole('dialog')
  await page.getByRole('button', { name: 'Remove demo data' }).click()
  await dialog.getByRole('button', { name: 'Remove demo data' }).click()
  await page.getByText('This store has demo products').waitFor({ state: 'detached' })

  await page.getByRole('button', { name: 'Go live' }).click()
  await dialog.getByText('You have no active product of your own.').waitFor()
  await dialog.getByText('Stripe uses a test key').waitFor()
  await dialog.getByRole('button', { name: 'Go live anyway' }).click()
  await page.getByRole('button', { name: 'Switch to test mode' }).waitFor()
  await page.getByRole('link', { name: 'Overview' }).click()
  await page.getByRole('link', { name: /^Orders to ship 0/ }).waitFor()
  assert.equal(await page.getByRole('link', { name: 'Open checklist' }).count(), 0)
  await leave()
  assert.deepEqual(complaints, [])
})

test('the live shop sells on Stripe’s page, and emails the shopper and staff', async () => {
  const admin = await caller(shop, 'ada@example.com', 'correct horse')
  await admin('mutation { updateShop(input: { name: "Acme", currency: "USD", notificationEmails: ["staff@example.com"] }) { userErrors { code } } }')
  const input = { name: 'Cap', sku: 'CAP', price: { amount: '29.00', currencyCode: 'USD' }, stockQuantity: 3 }
  const { createProduct } = await admin('mutation ($input: CreateProductInput!) { createProduct(input: $input) { product { id } } }', { input })

  const { page, leave } = await visitor(shop, { device: 'phone' })
  await beginCheckout(page, createProduct)
  await enterDetails(page, 'Card or wallet')
  await page.getByRole('button', { name: 'Pay now · $29.00' }).click()
  await page.getByRole('button', { name: 'Pay', exact: true }).click()
  await page.getByRole('heading', { level: 1, name: 'Order confirmed' }).waitFor()
  await leave()

  for (const subject of [/Subject: \[Test\] Order P-\d+ confirmed/, /To: staff@example.com\nSubject: \[Test\] New order P-\d+/]) {
    await until(() => mailbox.emails.some((email) => subject.test(email)))
    assert.match(mailbox.emails.find((email) => subject.test(email)), /From: "?Acme"? <[^]*Total: \$29\.00/)
  }
})

test('an order with a Stripe test key is no task in a live shop, and going live cancels it', async () => {
  const admin = await caller(shop, 'ada@example.com', 'correct horse')
  const { page, leave } = await visitor(shop)
  await logInAsOperator(page, '/console', { email: 'ada@example.com', password: 'correct horse' })
  await page.getByRole('table').getByText('Test', { exact: true }).waitFor()
  await page.getByRole('link', { name: /^Orders to ship 0/ }).waitFor()

  await admin('mutation { updateShop(input: { live: false }) { userErrors { code } } }')
  await page.goto('/console/setup')
  await page.getByRole('button', { name: 'Go live' }).click()
  assert.ok(await page.getByRole('checkbox', { name: 'Cancel the open test orders' }).isChecked())
  await page.getByRole('button', { name: 'Go live anyway' }).click()
  await page.getByRole('button', { name: 'Switch to test mode' }).waitFor()
  await until(async () => (await admin('{ orders(test: true, status: CANCELLED) { edges { cursor } } }')).orders.edges.length === 1)
  await leave()
})
