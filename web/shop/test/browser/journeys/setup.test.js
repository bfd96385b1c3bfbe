// An empty shop goes live and sells, with payments, email, backups and a login provider connected in the console. A demo becomes the merchant’s own.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, test } from 'node:test'
import { ask, beginCheckout, enterDetails, fillCart } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { openBucket } from '../support/bucket.js'
import { openLoginProvider } from '../support/loginProvider.js'
import { openMailbox } from '../support/mailbox.js'
import { caller, logInAsOperator, until, untilOffered } from '../support/operator.js'
import { openPayPal } from '../support/paypal.js'
import { openShop, visitor } from '../support/shop.js'
import { openStripe } from '../support/stripe.js'

const PASSWORD = 'correct horse'

let shop, demo, mailbox, stripe, paypal, bucket, merchant
before(async () => {
  mailbox = await openMailbox()
  stripe = await openStripe()
  paypal = await openPayPal()
  bucket = await openBucket()
  demo = await openShop()
  const doubles = { STRIPE_API_BASE: stripe.env.STRIPE_API_BASE, PAYPAL_API_BASE: paypal.url }
  shop = await openShop({ empty: true, settings: { ...doubles, CONSOLE_CONNECTIONS: 'local', LOGIN_ALLOW_PRIVATE: 'true', PROBLEMS_CHECK_S: '1' } })
  await stripe.sendWebhooksTo(shop.origin)
})
after(() => Promise.all([shop, demo, mailbox, stripe, paypal, bucket].map((server) => server?.close())))

const press = (part, name) => part.getByRole('button', { name, exact: true }).click()

async function fill(part, fields) {
  for (const [label, value] of Object.entries(fields)) await part.getByLabel(label, { exact: true }).fill(value)
}

async function followSetupLink(target) {
  const visit = await visitor(target)
  const { stdout } = await target.prost('users', 'setup-link')
  await visit.page.goto(stdout.match(/\/setup#token=\w+/)[0])
  await fill(visit.page, { Email: 'ada@example.com', Username: 'ada', Password: PASSWORD })
  await press(visit.page, 'Create admin account')
  await visit.page.getByText('0 of 9 steps done.').waitFor()
  return visit
}

async function saveConnection(page, fields) {
  await fill(page.getByRole('dialog'), { 'Your password': PASSWORD, ...fields })
  await press(page, 'Test and save')
}

test('the demo admin cannot lock themselves out', async () => {
  const { page, leave } = await visitor(demo)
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

test('the merchant’s own admin removes the demo data', async () => {
  const { page, complaints, leave } = await followSetupLink(demo)
  await press(page, 'Remove demo data')
  await press(page.getByRole('dialog'), 'Remove demo data')
  await page.getByText('This shop has demo products').waitFor({ state: 'detached' })
  await leave()
  assert.deepEqual(complaints, [])
})

test('Stripe is connected with the admin’s password, and its webhook added later', async () => {
  merchant = await followSetupLink(shop)
  const { page } = merchant
  const card = page.getByRole('region', { name: 'Stripe' })
  await press(card, 'Connect Stripe')
  await page.getByText(`${shop.origin}/webhooks/stripe`).waitFor()
  await saveConnection(page, { 'Secret key': stripe.env.STRIPE_SECRET_KEY, 'Your password': 'wrong horse' })
  await page.getByText('Your password is incorrect.').waitFor()
  await assertAccessible(page)
  await saveConnection(page, {})
  await card.getByText('There is no webhook yet').waitFor()

  await press(card, 'Change')
  assert.equal(await page.getByLabel('Secret key').inputValue(), '')
  await saveConnection(page, { 'Webhook signing secret': stripe.env.STRIPE_WEBHOOK_SECRET })
  await page.getByText('There is no webhook yet').waitFor({ state: 'detached' })
  await press(card, 'Test Stripe connection')
  await card.getByText('Stripe accepted the key.').waitFor()
})

test('PayPal is connected once it accepts the credentials, and disconnected', async () => {
  const { page } = merchant
  const card = page.getByRole('region', { name: 'PayPal' })
  await press(card, 'Connect PayPal')
  await saveConnection(page, { 'Client ID': paypal.env.PAYPAL_CLIENT_ID, 'Client secret': 'mistyped' })
  await page.getByText('PayPal is unreachable or rejects the credentials.').waitFor()
  await saveConnection(page, { 'Client secret': paypal.env.PAYPAL_CLIENT_SECRET })
  await card.getByText('Connected for testing').waitFor()

  await press(card, 'Disconnect')
  await page.getByLabel('Your password').fill(PASSWORD)
  await press(page.getByRole('dialog'), 'Disconnect')
  await card.getByRole('button', { name: 'Connect PayPal' }).waitFor()
})

test('email is connected, and a test email arrives', async () => {
  const { page } = merchant
  const { hostname, port } = new URL(mailbox.url)
  await press(page, 'Connect email')
  await page.getByLabel('Encryption').selectOption('Only if offered')
  await assertAccessible(page)
  await saveConnection(page, { 'SMTP server': hostname, Port: port, 'Sender address': 'shop@example.com' })
  await press(page, 'Send test email')
  await page.getByText('The mail server accepted an email to ada@example.com.').waitFor()
  await until(() => mailbox.emails.some((email) => email.includes('Test email')))
  await page.getByText('2 of 9 steps done.').waitFor()
})

test('backups start once the recovery key is downloaded, and a new access key keeps it', async () => {
  const { page } = merchant
  const [card, dialog] = [page.getByRole('region', { name: 'Backup storage' }), page.getByRole('dialog')]
  const access = { 'Access key ID': 'id', 'Secret access key': 'secret', 'Your password': PASSWORD }
  await press(card, 'Set up backups')
  await fill(dialog, { Bucket: 'mistyped', Endpoint: bucket.url, ...access })
  await press(dialog, 'Test and continue')
  await dialog.getByText('NoSuchBucket').waitFor()
  await assertAccessible(page)
  await fill(dialog, { Bucket: 'shop/backups' })
  await press(dialog, 'Test and continue')

  assert.ok(await dialog.getByRole('button', { name: 'Back up with this key' }).isDisabled())
  const [download] = await Promise.all([page.waitForEvent('download'), press(dialog, 'Download recovery key')])
  const file = await readFile(await download.path(), 'utf8')
  assert.ok(file.includes(`prost restore s3://shop/backups --identity ${download.suggestedFilename()}`))
  assert.match(file, /^AGE-SECRET-KEY-1\w+$/m)
  await press(dialog, 'Back up with this key')
  await card.getByText(/Recoverable up to .*\d:\d\d/).waitFor()
  await page.getByText('3 of 9 steps done.').waitFor()

  await press(card, 'Change')
  await saveConnection(page, { ...access, 'Access key ID': 'another' })
  await press(card, 'Disconnect')
  await page.getByLabel('Your password').fill(PASSWORD)
  await press(dialog, 'Disconnect')
  await page.getByText('2 of 9 steps done.').waitFor()
})

test('the shop goes live after a warning about its open steps', async () => {
  const { page, complaints, leave } = merchant
  const dialog = page.getByRole('dialog')
  await press(page, 'Use this time zone')
  await page.getByText('3 of 9 steps done.').waitFor()
  await press(page, 'Go live')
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
  const admin = await caller(shop, 'ada@example.com', PASSWORD)
  await admin('mutation { updateShop(input: { name: "Acme", currency: "USD", notificationEmails: ["staff@example.com"] }) { userErrors { code } } }')
  const input = { name: 'Cap', sku: 'CAP', price: { amount: '29.00', currencyCode: 'USD' }, stockQuantity: 3 }
  const { createProduct } = await admin('mutation ($input: CreateProductInput!) { createProduct(input: $input) { product { id } } }', { input })
  await untilOffered(admin, 'hosted')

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

test('a live shop’s overview advises backups and has no task for a test order, which going live cancels', async () => {
  const admin = await caller(shop, 'ada@example.com', PASSWORD)
  const { page, leave } = await visitor(shop)
  await logInAsOperator(page, '/console', { email: 'ada@example.com', password: PASSWORD })
  const advice = page.getByRole('heading', { name: 'Automatic backups are off' })
  await advice.waitFor()
  await press(page, 'Hide from overview')
  await advice.waitFor({ state: 'detached' })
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

test('a login provider is connected, and logs in a shopper with their cart, and the admin', async (t) => {
  const provider = await openLoginProvider(`${shop.origin}/login`)
  t.after(provider.close)
  const { page, context, complaints, leave } = await visitor(shop, { fresh: true })
  await logInAsOperator(page, '/console/settings/login', { email: 'ada@example.com', password: PASSWORD })
  await press(page, 'Connect a provider')
  await page.getByRole('combobox', { name: 'Provider' }).selectOption('other')
  const client = { 'Name on the login button': 'Acme ID', 'Issuer URL': provider.issuer, 'Client ID': provider.client_id }
  await saveConnection(page, { ...client, 'Client secret': 'wrong' })
  await page.getByText('the provider rejects the client id or the secret').waitFor()
  await assertAccessible(page)
  await saveConnection(page, { 'Client secret': provider.client_secret })
  await page.getByRole('heading', { name: 'Acme ID' }).waitFor()

  async function logInAs(user, next, button = 'Allow') {
    await context.clearCookies()
    await page.goto(`/login?next=${encodeURIComponent(next)}`)
    await press(page, 'Continue with Acme ID')
    await fill(page, { 'Acme user': user })
    await press(page, button)
  }

  const { products } = await ask(page, '{ products { edges { node { id } } } }')
  await fillCart(page, { product: products.edges[0].node })
  await logInAs('grace', '/account', 'Deny')
  await page.getByText('The login was cancelled.').waitFor()
  await logInAs('unverified', '/account')
  await page.getByText('The provider has not verified your email address.').waitFor()
  await assertAccessible(page)
  await page.goto('/login?code=a&state=b')
  await page.getByText('This login was not started in this browser tab.').waitFor()

  await logInAs('grace', '/account')
  await page.getByRole('heading', { name: 'Set a password' }).waitFor()
  await page.getByRole('button', { name: 'Cart, 1 item' }).waitFor()
  assert.equal(await page.evaluate(() => globalThis.localStorage.getItem('prost.cart')), null)
  await press(page, 'Delete account')
  await fill(page, { 'Type grace@example.com to confirm': 'grace@example.com' })
  await press(page, 'Delete permanently')
  await page.waitForURL((url) => url.pathname !== '/account')

  await logInAs('grace', `//${new URL(provider.issuer).host}/`)
  await page.waitForURL(`${shop.origin}/`)

  // The provider's word does not open an account of staff.
  await logInAs('ada', '/console/settings/login')
  await page.getByText('Enter its password once to link it to Acme ID.').waitFor()
  await fill(page, { Password: 'not her password' })
  await press(page, 'Log in')
  await page.getByText('Incorrect email or password.').waitFor()
  await fill(page, { Password: PASSWORD })
  await press(page, 'Log in')
  await page.getByRole('heading', { name: 'Acme ID' }).waitFor()
  await leave()
  assert.deepEqual(complaints.filter((complaint) => !complaint.startsWith(`asked for ${provider.issuer}/`)), [])
})
