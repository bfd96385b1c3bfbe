// Sessions, accounts and carts across login, logout and reload.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, test } from 'node:test'
import { anyProduct, becomeCustomer, fillCart } from '../../shopper.js'
import { openShop, visitor } from '../support/shop.js'

let shop
before(async () => (shop = await openShop({ shared: true })))
after(() => shop?.close())

const account = (page) => page.getByRole('button', { name: 'Account', exact: true })

test('guest items that do not fit into the account’s cart are listed until they are removed', async () => {
  const { page, complaints, leave } = await visitor(shop)
  const product = await anyProduct(page)
  await fillCart(page, { product })
  await fillCart(page, { product, quantity: 999, token: await becomeCustomer(page) })
  await page.goto('/cart')
  const notice = page.getByRole('status').filter({ hasText: 'Some items could not be added to your cart' })
  await notice.getByText('The maximum quantity is 999 per item.').waitFor()
  await notice.getByText(`1 × ${product.name}`).waitFor()
  await notice.getByRole('button', { name: 'Remove these items' }).click()
  await notice.waitFor({ state: 'detached' })
  assert.equal(await page.getByRole('spinbutton', { name: `Quantity of ${product.name}` }).inputValue(), '999')
  assert.deepEqual(complaints, [])
  await leave()
})

test('two tabs share a login, which storage and scripts cannot read, and log out together', async () => {
  const { page, context, leave } = await visitor(shop)
  await becomeCustomer(page)
  await page.goto('/cart')
  await account(page).waitFor()
  const other = await context.newPage()
  await other.goto('/account')
  await other.getByRole('heading', { name: 'Your account' }).waitFor()
  const stored = await other.evaluate(() => JSON.stringify({ ...globalThis.localStorage, ...globalThis.sessionStorage }))
  assert.doesNotMatch(stored, /eyJ|token/)
  assert.equal(await other.evaluate(() => globalThis.document.cookie), 'prost_account=1')
  await account(page).click()
  await page.getByRole('menuitem', { name: 'Log out' }).click()
  await page.getByRole('link', { name: 'Log in' }).waitFor()
  await other.getByRole('heading', { name: 'Log in' }).waitFor()
  await page.reload()
  await page.getByRole('link', { name: 'Log in' }).waitFor()
  await leave()
})

test('a customer edits the profile, downloads their data and deletes the account', async () => {
  const { page, leave } = await visitor(shop)
  await becomeCustomer(page)
  await page.goto('/account')
  const name = `grace-${Date.now()}`
  await page.getByLabel('Name').fill(name)
  await page.getByLabel('Email').fill(`${name}@example.com`)
  await page.getByRole('button', { name: 'Save' }).click()
  await page.getByText('Current password is incorrect.').waitFor()
  await page.getByLabel('Current password').first().fill('correct-horse')
  await page.getByRole('button', { name: 'Save' }).click()
  await page.getByText('Saved.').waitFor()

  await page.getByLabel('Current password').fill('wrong-password')
  await page.getByLabel('New password').fill('correct-horse-2')
  await page.getByRole('button', { name: 'Change password' }).click()
  await page.getByText('Current password is incorrect.').waitFor()
  await page.getByLabel('Current password').fill('correct-horse')
  await page.getByRole('button', { name: 'Change password' }).click()
  await page.getByText('Password changed.').waitFor()

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download' }).click(),
  ])
  assert.match(await readFile(await download.path(), 'utf8'), new RegExp(name))

  await page.getByRole('button', { name: 'Delete account' }).click()
  const dialog = page.getByRole('dialog')
  const confirm = dialog.getByRole('button', { name: 'Delete permanently' })
  assert.equal(await confirm.isDisabled(), true)
  await dialog.getByLabel(/^Type/).fill(await page.getByLabel('Email').inputValue())
  await dialog.getByLabel('Password').fill('correct-horse-2')
  await dialog.getByText('Nothing is open, so your data is erased right away.').waitFor()
  await confirm.click()
  await page.getByText('Your account was deleted', { exact: true }).first().waitFor()
  await page.getByRole('link', { name: 'Log in' }).waitFor()
  await leave()
})

test('the console requires a login, and a wrong password shows an error', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await page.goto('/console')
  await page.getByLabel('Email').fill('admin@prost.example')
  await page.getByLabel('Password').fill('wrong-password')
  await page.getByRole('main').getByRole('button', { name: 'Log in' }).click()
  await page.getByRole('alert').waitFor()
  await page.getByLabel('Password').fill('admin-password')
  await page.getByRole('main').getByRole('button', { name: 'Log in' }).click()
  await page.getByRole('heading', { name: 'Overview' }).waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})

test('a login from the checkout keeps its input, and Back then skips the login page', async () => {
  const { page, leave } = await visitor(shop)
  await fillCart(page)
  await page.goto('/cart')
  await page.getByRole('link', { name: 'Check out' }).click()
  await page.getByLabel('Full name').fill('Grace Hopper')
  await page.getByRole('main').getByRole('link', { name: 'Log in' }).click()
  await page.getByRole('link', { name: 'Create account' }).click()
  await page.getByRole('main').getByRole('link', { name: 'Log in' }).click()
  await page.getByRole('button', { name: 'Use customer account' }).click()
  await page.waitForURL((url) => url.pathname === '/checkout')
  assert.equal(await page.getByLabel('Full name').inputValue(), 'Grace Hopper')
  await page.goBack()
  await page.waitForURL('**/cart')
  await page.getByRole('spinbutton', { name: /^Quantity of/ }).first().waitFor()
  await leave()
})
