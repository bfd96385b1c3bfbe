// Guest checkout, converting a guest to an account, and password reset.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, before, test } from 'node:test'
import { anyProduct, becomeCustomer, beginAsGuest, enterDetails } from '../../shopper.js'
import { PHONE, openShop, visitor } from '../support/shop.js'

let shop
before(async () => (shop = await openShop({ shared: true })))
after(() => shop?.close())

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()
const isCheckout = (route) => route.request().postDataJSON().operationName === 'Checkout'
const order = (page) => page.getByRole('button', { name: /^Pay now/ }).click()

test('on a phone, a guest whose response is lost gets one order, and then creates an account', async () => {
  const { page, complaints, leave } = await visitor(shop, PHONE)
  const email = await beginAsGuest(page)
  await enterDetails(page)
  assert.deepEqual(await page.context().cookies(), [], 'no guest exists before the order')
  await page.route('**/graphql', (route) => (isCheckout(route) ? route.fetch().then(() => route.abort()) : route.continue()))
  await order(page)
  await page.getByRole('button', { name: 'Resend order' }).waitFor()
  await page.unrouteAll({ behavior: 'wait' })
  await page.reload()
  await heading(page, 'Order confirmed')

  await page.getByRole('heading', { name: 'Create an account' }).waitFor()
  await page.getByLabel('Password').fill('correct-horse')
  await page.getByRole('button', { name: 'Create account' }).click()
  await page.getByText('Account created.').waitFor()
  await page.context().clearCookies()
  await page.goto('/login?next=/orders')
  await page.getByLabel('Email').fill(email)
  await page.getByLabel('Password').fill('correct-horse')
  await page.getByRole('main').getByRole('button', { name: 'Log in', exact: true }).click()
  await heading(page, 'Your orders')
  await page.getByRole('listitem').getByText('Confirmed').filter({ visible: true }).first().waitFor()
  assert.equal(await page.locator('main a[href^="/orders/"]').count(), 1)
  assert.deepEqual(complaints.filter((text) => !text.includes('ERR_FAILED')), [])
  await leave()
})

test('a new guest corrects the email after a refusal, learns that it is taken, and deletes the guest account', async () => {
  const { page, leave } = await visitor(shop)
  const email = `ada-${randomUUID()}@prost.example`
  await becomeCustomer(page, email)
  await page.context().clearCookies()
  await beginAsGuest(page)
  await enterDetails(page)
  const errors = [{ message: 'too many', extensions: { code: 'TOO_MANY_DECLINED_PAYMENTS', retryAfter: 250 } }]
  await page.route('**/graphql', (route) => (isCheckout(route) ? route.fulfill({ json: { data: null, errors } }) : route.continue()))
  await order(page)
  await page.getByText('so no order was placed. Try again in 5 minutes.').waitFor()
  await page.getByLabel('Email').fill(email)
  await page.unroute('**/graphql')
  await order(page)
  await heading(page, 'Order confirmed')

  await page.goto('/account')
  await page.getByLabel('Password').fill('correct-horse')
  await page.getByRole('button', { name: 'Create account' }).click()
  await page.getByText('An account with this email already exists').waitFor()
  await page.getByRole('button', { name: 'Delete account' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel(/^Type/).fill(email)
  assert.equal(await dialog.getByLabel('Password').count(), 0, 'a guest has none')
  await dialog.getByText(/^P-\d+: not completed yet$/).waitFor()
  await dialog.getByRole('button', { name: 'Delete permanently' }).click()
  await page.getByRole('link', { name: 'Log in' }).waitFor()
  await leave()
})

test('a guest who registers brings the order and the next cart', async () => {
  const { page, complaints, leave } = await visitor(shop)
  const email = await beginAsGuest(page)
  await enterDetails(page)
  await order(page)
  await heading(page, 'Order confirmed')
  const orderUrl = page.url()
  const product = await anyProduct(page)
  await page.goto(`/products/${product.id}`)
  await page.getByRole('button', { name: 'Add to cart' }).first().click()
  await page.getByRole('dialog').getByText(product.name).first().waitFor()

  await page.goto('/register?next=/cart')
  await page.getByText(`with ${email} move to your account`).waitFor()
  await page.getByLabel('Email').fill(email)
  await page.getByLabel('Username').fill(randomUUID())
  await page.getByLabel('Password').fill('correct-horse')
  await page.getByRole('button', { name: 'Create account' }).click()
  await page.getByRole('spinbutton', { name: /^Quantity of/ }).waitFor()
  await page.goto(orderUrl)
  await page.getByRole('button', { name: 'Edit address' }).waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})

test('an expired reset link offers a new one, if the shop can send email', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await page.goto('/reset-password#token=01951e7a-3f0d-7b52-9d8e-2a47c39e10f4.1.5c1b')
  await page.getByLabel('New password').fill('correct-horse-2')
  await page.getByRole('button', { name: 'Save password' }).click()
  await page.getByText('This reset link is invalid or has expired.').waitFor()
  await page.getByRole('link', { name: 'Request a new link' }).click()
  await heading(page, 'Reset your password')
  await page.getByText('Contact the shop to reset your password').waitFor()

  // Simulates a shop with a mail server.
  await page.route('**/graphql', async (route) => {
    const asked = route.request().postData() ?? ''
    if (asked.includes('query ResetOffer')) return route.fulfill({ json: { data: { passwordResetByMail: true } } })
    if (!asked.includes('mutation RequestPasswordReset')) return route.continue()
    return route.fulfill({ json: { data: { requestPasswordReset: { __typename: 'RequestPasswordResetPayload', userErrors: [] } } } })
  })
  await page.reload()
  await page.getByLabel('Email').fill('ada@prost.example')
  await page.getByRole('button', { name: 'Send reset link' }).click()
  await page.getByText('If an account exists for ada@prost.example').waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})
