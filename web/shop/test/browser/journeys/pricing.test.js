// A merchant sets up the worked example of docs/merchants/pricing.md in an empty shop, and a shopper buys it.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, test } from 'node:test'
import { ADDRESS, fillCart, recordOperations, typeCode } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { caller } from '../support/operator.js'
import { settled } from '../support/settled.js'
import { openShop, visitor } from '../support/shop.js'

const MUG = { name: 'Mug', price: '9.99', quantity: 3 }
const BOOK = { name: 'Book', price: '12.50', taxClass: 'reduced-rate', quantity: 1 }

let shop, merchant, admin
before(async () => {
  shop = await openShop({ empty: true })
  merchant = await visitor(shop)
  const { page } = merchant
  const { stdout } = await shop.prost('users', 'setup-link')
  await page.goto(stdout.match(/\/setup#token=\w+/)[0])
  await page.getByLabel('Email').fill('ada@example.com')
  await page.getByLabel('Username').fill('ada')
  await page.getByLabel('Password').fill('correct horse')
  await page.getByRole('button', { name: 'Create admin account' }).click()
  await page.waitForURL('**/console/setup')
  admin = await caller(shop, 'ada@example.com', 'correct horse')
})
after(() => shop?.close())

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()
const open = (page, name) => page.getByRole('navigation', { name: 'Console navigation' }).getByRole('link', { name, exact: true }).click()

/** Waits until the row of a description list with this label shows the value. */
const shows = (part, label, value) => part.locator('dl > div').filter({ hasText: label }).getByText(value).first().waitFor()

async function confirm(dialog, name = 'Save') {
  await dialog.getByRole('button', { name, exact: true }).click()
  await dialog.waitFor({ state: 'detached' })
}

/** Creates a `Product` or a `Discount` through the API. */
async function create(type, input) {
  const { created } = await admin(`mutation ($input: Create${type}Input!) { created: create${type}(input: $input) { userErrors { message } } }`, { input })
  assert.deepEqual(created.userErrors, [])
}

async function addProducts(page) {
  for (const { name, quantity } of [MUG, BOOK]) {
    await page.goto(`/products/${name.toLowerCase()}`)
    const form = page.getByRole('form', { name: 'Add to cart' })
    for (let units = 1; units < quantity; units++) await form.getByRole('button', { name: 'Increase quantity' }).click()
    await form.getByRole('button', { name: 'Add to cart' }).first().click()
    await page.getByRole('dialog').getByRole('link', { name }).first().waitFor()
  }
}

/** Goes from the cart page to the checkout, and enters the email and address. */
async function checkOutAsGuest(page) {
  await page.getByRole('main').getByRole('link', { name: 'Check out' }).click()
  await page.getByLabel('Email').fill('guest@example.com')
  await page.getByLabel('Full name').fill(ADDRESS.fullName)
  await page.getByLabel('Street and house number').fill(ADDRESS.line1)
  await page.getByLabel('Postal code').fill(ADDRESS.postalCode)
  const isQuote = (request) => request.postDataJSON()?.variables?.address?.city === ADDRESS.city
  await Promise.all([page.waitForEvent('requestfinished', isQuote), page.getByLabel('City').fill(ADDRESS.city)])
}

test('the merchant adds a zone with pickup, a reduced rate and two products', async () => {
  const { page, complaints } = merchant
  const dialog = page.getByRole('dialog')
  await open(page, 'Settings')
  await page.getByRole('link', { name: 'Shipping', exact: true }).click()
  await page.getByRole('button', { name: 'Add shipping zone' }).click()
  await dialog.getByLabel('Country').selectOption('Germany')
  await dialog.getByLabel('Shipping rate').fill('4.90')
  await dialog.getByLabel('Tax rate (%)').fill('19')
  await confirm(dialog)

  const zone = page.getByRole('region', { name: 'Germany, EUR' })
  await zone.getByRole('button', { name: 'Add shipping method' }).click()
  await dialog.getByRole('radio', { name: 'Local pickup' }).click()
  await dialog.getByRole('button', { name: 'Save' }).click()
  await dialog.getByText('Enter a name, such as Express.').waitFor()
  await dialog.getByLabel('Name', { exact: true }).fill('Berlin store')
  await dialog.getByLabel('Pickup instructions').fill('Torstraße 1, weekdays 9 to 18')
  await confirm(dialog)
  await zone.getByText('Torstraße 1, weekdays 9 to 18').waitFor()

  await page.getByRole('link', { name: 'Manage tax rates' }).click()
  await page.getByRole('button', { name: 'Add tax rate' }).click()
  await dialog.getByLabel('Country').selectOption('Germany')
  await dialog.getByLabel('Tax class').fill('reduced-rate')
  await dialog.getByLabel('Tax rate (%)').fill('7')
  await confirm(dialog)
  await page.getByText('The total tax in this location is now 7%.').first().waitFor()
  await page.getByRole('row').filter({ hasText: 'reduced-rate' }).getByText('7%').waitFor()

  await create('Product', { name: MUG.name, sku: 'MUG', price: { amount: MUG.price, currencyCode: 'EUR' }, stockQuantity: 10 })
  await open(page, 'Products')
  await page.getByRole('link', { name: 'Add product' }).first().click()
  await page.getByLabel('Title', { exact: true }).fill(BOOK.name)
  await page.getByLabel('Price', { exact: true }).fill(BOOK.price)
  await page.getByText('Cost, tax class').click()
  await page.getByLabel('Tax class').fill(BOOK.taxClass)
  await page.getByRole('spinbutton', { name: 'Quantity' }).fill('10')
  await page.keyboard.press('Tab')
  await page.getByRole('button', { name: 'Save' }).click()
  await heading(page, BOOK.name)
  assert.deepEqual(complaints, [])
})

test('the merchant creates a 10 % code', async () => {
  const { page, complaints } = merchant
  await open(page, 'Discounts')
  await page.getByText('No discounts yet').waitFor()
  await page.getByRole('link', { name: 'Create discount' }).click()
  await page.getByLabel('Discount code').fill('SAVE10')
  await page.getByRole('button', { name: 'Save' }).click()
  await page.getByText('Enter a percentage above 0 and up to 100.').waitFor()
  await page.getByLabel('Percent off').fill('10')
  await page.getByRole('region', { name: 'Summary' }).getByText('10% off the order').waitFor()
  await page.getByRole('button', { name: 'Save' }).click()
  await heading(page, 'SAVE10')
  assert.deepEqual(complaints, [])
})

test('a guest enters a wrong code, then the right one, and pays 43.12', async () => {
  const { page, complaints, leave } = await visitor(shop, { device: 'phone', theme: 'dark' })
  const main = page.getByRole('main')
  await addProducts(page)

  await page.goto('/cart')
  await typeCode(page, 'SAVE20')
  await main.getByRole('button', { name: 'Apply' }).click()
  await main.getByText('This code is not valid. Check the spelling.').waitFor()
  await typeCode(page, 'save10')
  await main.getByRole('button', { name: 'Apply' }).click()
  await shows(main, 'SAVE10', '€4.25')
  await assertAccessible(page)

  await checkOutAsGuest(page)
  await page.getByRole('radio', { name: 'Berlin store' }).click()
  await shows(main, /^\s*Total/, '€38.22')
  await assertAccessible(page)
  await page.getByRole('radio', { name: 'Standard shipping' }).click()
  await shows(main, /^\s*Total/, '€43.12')
  await page.getByRole('radio', { name: 'Visa ending in 4242' }).click()
  await page.getByRole('button', { name: 'Pay now · €43.12' }).click()

  await heading(page, 'Order confirmed')
  await shows(main, 'SAVE10', '€4.25')
  await shows(main, '(19%)', '€4.84')
  await shows(main, '(7%)', '€0.84')
  await shows(main, /^\s*Total/, '€43.12')
  await assertAccessible(page)
  assert.deepEqual(complaints, [])
  await leave()
})

test('the merchant sees the use and its revenue, and disables the code', async () => {
  const { page, complaints } = merchant
  await page.goto('/console/discounts?q=save10')
  const row = page.getByRole('row').filter({ hasText: 'SAVE10' })
  await row.getByText('€43.12').waitFor()
  await assertAccessible(page)
  await row.getByRole('link').click()
  const performance = page.getByRole('region', { name: 'Performance' })
  await shows(performance, 'Used', /^1$/)
  await shows(performance, 'Discount given', '€4.25')
  await assertAccessible(page)

  await page.getByRole('button', { name: 'Disable' }).click()
  await confirm(page.getByRole('dialog'), 'Disable')
  await page.getByRole('button', { name: 'Enable' }).waitFor()
  assert.deepEqual(complaints, [])
})

test('the merchant generates single-use codes for one product, and downloads them', async () => {
  const { page, complaints } = merchant
  await page.goto('/console/discounts/new')
  await page.getByRole('radio', { name: 'Single-use codes' }).click()
  await page.getByRole('radio', { name: 'Products' }).click()
  await page.getByLabel('Percent off').fill('50')
  await page.getByLabel('Applies to').selectOption('Specific products or categories')
  await page.getByLabel('Search for a product').fill('Mug')
  await page.getByRole('button', { name: 'Add Mug' }).click()
  await page.getByRole('button', { name: 'Save' }).click()
  await heading(page, '50% off selected products')
  await page.getByRole('button', { name: 'Remove Mug' }).waitFor()

  const dialog = page.getByRole('dialog')
  await page.getByRole('button', { name: 'Generate codes' }).click()
  await dialog.getByLabel('Number of codes').fill('2500')
  await dialog.getByLabel('Prefix').fill('MUG-')
  await dialog.getByRole('button', { name: 'Generate', exact: true }).click()
  await dialog.getByText('2,500 of 2,500 codes generated').waitFor()
  await assertAccessible(page)
  await dialog.getByRole('button', { name: 'Close' }).last().click()
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Download all codes' }).click()])
  const codes = (await readFile(await download.path(), 'utf8')).match(/^MUG-\w+/gm)
  assert.equal(new Set(codes).size, 2500)
  assert.deepEqual(complaints, [])
})

test('a code that makes the total 0.00 replaces the chosen card with no payment', async () => {
  await create('Discount', { target: 'ORDER', percent: '100', code: 'GIFT' })
  const { page, complaints, leave } = await visitor(shop)
  const { productGroup } = await admin('{ productGroup(slug: "mug") { variants { id } } }')
  await fillCart(page, { product: productGroup.variants[0], quantity: 3 })
  await page.goto('/cart')
  await page.getByRole('main').locator('dl[aria-busy=false]').waitFor()
  await settled(page)
  const operations = recordOperations(page)
  await checkOutAsGuest(page)
  await page.getByRole('radio', { name: 'Berlin store' }).click()
  await page.getByRole('radio', { name: 'Visa ending in 4242' }).click()
  await page.getByRole('button', { name: 'Pay now · €29.97' }).waitFor()
  await typeCode(page, 'GIFT')
  await page.getByRole('button', { name: 'Apply' }).click()
  await page.getByRole('button', { name: 'Place order · €0.00' }).click()
  await heading(page, 'Order confirmed')
  // One quote each for the country, the address, the shipping method and the code.
  assert.deepEqual(operations, ['CheckoutOptions', 'Charges', 'Charges', 'Charges', 'ApplyDiscountCode', 'Charges', 'ContinueAsGuest', 'Checkout', 'Order'])
  assert.deepEqual(complaints, [])
  await leave()
})
