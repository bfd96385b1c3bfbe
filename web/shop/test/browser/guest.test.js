// Guest checkout, converting a guest to an account, and password reset.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, before, test } from 'node:test'
import { becomeCustomer, enterDetails, fillCart } from '../shopper.js'
import { PHONE, openShop, visitor } from './shop.js'

let shop
before(async () => (shop = await openShop({ shared: true })))
after(() => shop?.close())

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()

/** Fills a guest cart and goes to the checkout's login page. Returns its guest section. */
async function reachLogin(page) {
  await page.goto('/')
  await fillCart(page)
  await page.goto('/cart')
  await page.getByRole('link', { name: 'Check out' }).click()
  return page.getByRole('region', { name: 'Guest checkout' })
}

test('on a phone, a guest buys, and then creates an account', async () => {
  const { page, complaints, leave } = await visitor(shop, PHONE)
  const asGuest = await reachLogin(page)
  const address = asGuest.getByLabel('Contact email')
  await asGuest.getByRole('button', { name: 'Continue as guest' }).click()
  await asGuest.getByText('Enter a valid email address.').waitFor()
  assert.equal(await address.evaluate((element) => element === globalThis.document.activeElement), true)
  const name = `guest-${randomUUID()}`
  await address.fill(`${name}@prost.example`)
  await asGuest.getByRole('button', { name: 'Continue as guest' }).click()
  await heading(page, 'Shipping address')
  await enterDetails(page)
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await heading(page, 'Order confirmed')

  await page.getByRole('heading', { name: 'Create an account' }).waitFor()
  await page.getByLabel('Username').fill(name)
  await page.getByLabel('Password').fill('correct-horse')
  await page.getByRole('button', { name: 'Create account' }).click()
  await page.getByText('Account created.').waitFor()
  await page.context().clearCookies()
  await page.goto('/login?next=/orders')
  await page.getByLabel('Email').fill(`${name}@prost.example`)
  await page.getByLabel('Password').fill('correct-horse')
  await page.getByRole('main').getByRole('button', { name: 'Log in', exact: true }).click()
  await heading(page, 'Your orders')
  await page.getByRole('listitem').getByText('Confirmed').filter({ visible: true }).first().waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})

test('a guest learns that the email is taken only when creating an account, and can delete the guest account', async () => {
  const { page, leave } = await visitor(shop)
  const email = `ada-${randomUUID()}@prost.example`
  await becomeCustomer(page, email)
  await page.context().clearCookies()
  const asGuest = await reachLogin(page)
  await asGuest.getByLabel('Contact email').fill(email)
  await asGuest.getByRole('button', { name: 'Continue as guest' }).click()
  await heading(page, 'Shipping address')
  await page.goto('/account')
  await page.getByLabel('Username').fill(`ada-${randomUUID()}`)
  await page.getByLabel('Password').fill('correct-horse')
  await page.getByRole('button', { name: 'Create account' }).click()
  await page.getByText('An account with this email already exists').waitFor()

  await page.getByRole('button', { name: 'Delete account' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel(/^Type/).fill(email)
  assert.equal(await dialog.getByLabel('Password').count(), 0, 'a guest has none')
  await dialog.getByRole('button', { name: 'Delete permanently' }).click()
  await page.getByRole('link', { name: 'Log in' }).waitFor()
  await leave()
})

test('the forgotten-password page depends on whether the shop can send email', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await page.goto('/login')
  await page.getByRole('link', { name: 'Forgot your password?' }).click()
  await heading(page, 'Reset your password')
  await page.getByText('Contact the store to reset your password').waitFor()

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

test('an expired reset link shows an error and offers a new one', async () => {
  const { page, leave } = await visitor(shop)
  await page.goto('/reset-password#token=01951e7a-3f0d-7b52-9d8e-2a47c39e10f4.1.5c1b')
  await page.getByLabel('New password').fill('correct-horse-2')
  await page.getByRole('button', { name: 'Save password' }).click()
  await page.getByText('This reset link is invalid or has expired.').waitFor()
  await page.getByRole('link', { name: 'Request a new link' }).click()
  await heading(page, 'Reset your password')
  await leave()
})
