// A merchant moves into an empty shop. An old customer then follows an old link, sees an old order and buys with an old code.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { typeCode } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { openMailbox } from '../support/mailbox.js'
import { logIn, until } from '../support/operator.js'
import { openShop, visitor } from '../support/shop.js'

const SHOPIFY = {
  'orders_export.csv': [
    'Name,Email,Financial Status,Fulfillment Status,Currency,Subtotal,Shipping,Taxes,Total,Created at,Lineitem quantity,Lineitem name,Lineitem price,Billing Name',
    '#1001,ada@example.com,paid,fulfilled,USD,24.00,5.00,0.00,29.00,2024-05-01 10:00:00 +0200,2,Tea & Honey,12.00,Ada Example',
  ],
  'customers_export.csv': [
    'First Name,Last Name,Email,Accepts Email Marketing,Default Address Address1,Default Address City,Default Address Country Code,Default Address Zip',
    'Ada,Example,ada@example.com,yes,Example Street 1,Berlin,DE,10115',
  ],
  'discounts_export.csv': [
    'Name,Value,Value Type,Type,Discount Class,Minimum Purchase Requirements,Times Used In Total,Applies Once Per Customer,Usage Limit Per Code,Status,Start,End',
    'WELCOME10,-10.0,percentage,Amount Off,order,,3,,,Active,2024-01-01 00:00:00 +0100,',
  ],
  'redirects_export.csv': ['Redirect from,Redirect to', '/products/old-tea,/products/honey-tea', '/story,/pages/about'],
  'inventory_export.csv': ['Handle,Title,Option1 Name,Option1 Value,SKU,Location,Available (not editable)', 'honey-tea,Tea & Honey,Title,Default Title,TEA,Depot,20'],
  'products_export.csv': [
    'Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Inventory Tracker,Variant Price',
    'honey-tea,Tea & Honey,Title,Default Title,TEA,shopify,12.00',
  ],
}
const WORDPRESS = { 'wp_users.csv': ['user_email,user_pass', 'ada@example.com,$P$BsaltsaltsymqwwX7QbKmxXPMeoRtO1'] }
const WOOCOMMERCE = fileURLToPath(new URL('../../../../../crates/testkit/src/woocommerce.py', import.meta.url))

const press = (page, name) => page.getByRole('button', { name }).first().click()
const follow = (page, name) => page.getByRole('link', { name }).first().click()
const drop = (page, files) =>
  page.locator('input[type=file]').setInputFiles(Object.entries(files).map(([name, rows]) => ({ name, mimeType: 'text/csv', buffer: Buffer.from(rows.join('\n')) })))

/** Opens an empty shop, with its new admin on the setup checklist. */
async function newShop(t, settings) {
  const shop = await openShop({ empty: true, settings })
  t.after(shop.close)
  const { page, complaints } = await visitor(shop)
  const { stdout } = await shop.prost('users', 'setup-link')
  await page.goto(stdout.match(/\/setup#token=\w+/)[0])
  await page.getByLabel('Email').fill('owner@example.com')
  await page.getByLabel('Username').fill('owner')
  await page.getByLabel('Password').fill('correct horse')
  await press(page, 'Create admin account')
  return { shop, merchant: page, complaints }
}

async function importAll(page, kinds) {
  await press(page, 'Import all')
  await page.getByRole('table', { name: 'What has moved' }).getByText('Complete').nth(kinds - 1).waitFor()
}

/** Starts on the customer's list of orders. The checkout must already know the address. */
async function buyAgain(page, oldLink, total) {
  await page.locator('summary', { hasText: '1001' }).click()
  await page.getByText('2 × Tea & Honey').waitFor()
  await page.goto(oldLink)
  await press(page, 'Add to cart')
  await follow(page, 'Check out')
  await typeCode(page, 'welcome10')
  await press(page, 'Apply')
  await press(page, `Pay now · ${total}`)
  await press(page, /^Pay$/)
  await page.getByRole('heading', { level: 1, name: 'Order confirmed' }).waitFor()
}

test('a shop moves from Shopify, and a customer claims her account by email', async (t) => {
  const mailbox = await openMailbox()
  t.after(mailbox.close)
  const { shop, merchant, complaints } = await newShop(t, ({ origin }) => ({ SMTP_URL: mailbox.url, MAIL_FROM: 'shop@example.com', SHOP_URL: origin }))
  await follow(merchant, 'Move from Shopify')
  await drop(merchant, SHOPIFY)
  await press(merchant, 'Switch this shop to USD')
  await merchant.getByText(/Tea & Honey, .*\$12\.00/).waitFor()
  await importAll(merchant, 6)
  await merchant.getByText('Old URLs without a target (1)').waitFor()
  await assertAccessible(merchant)

  await merchant.getByRole('searchbox').fill('1001')
  await merchant.keyboard.press('Enter')
  await follow(merchant, '#1001')
  await follow(merchant, 'Ada Example')
  await merchant.getByRole('table', { name: 'Imported orders' }).getByText('$29.00').waitFor()
  assert.deepEqual(complaints, [])

  const { page } = await visitor(shop)
  await page.goto('/login')
  await follow(page, 'Activate your account')
  await page.getByText('Enter the email you ordered with').waitFor()
  await page.getByLabel('Email').fill('ada@example.com')
  await page.keyboard.press('Enter')
  const link = () => mailbox.emails.join().match(/\/reset-password#token=[\w.-]+/)?.[0]
  await until(link)
  await page.goto(link())
  await page.getByLabel('New password').fill('correct horse')
  await press(page, 'Save password')
  await follow(page.getByRole('main'), 'Your orders')
  await buyAgain(page, '/products/old-tea', '$10.80')
})

test('a shop moves from WooCommerce, and a customer logs in with her old password', async (t) => {
  const double = spawn('python3', [WOOCOMMERCE], { stdio: ['pipe', 'pipe', 'inherit'] })
  t.after(() => double.stdin.end())
  const [url] = await once(createInterface({ input: double.stdout }), 'line')
  const { shop, merchant, complaints } = await newShop(t, { PRODUCTS_IMAGE_HOSTS: 'any' })
  await follow(merchant, 'Move from WooCommerce')
  await merchant.getByLabel('Shop address').fill(url)
  await merchant.getByLabel('Consumer key').fill('ck_example')
  await merchant.getByLabel('Consumer secret').fill('cs_example')
  await press(merchant, 'Connect and preview')
  await drop(merchant, WORDPRESS)
  await importAll(merchant, 5)
  await merchant.getByRole('heading', { name: '2 of 2 orders would cost the same' }).waitFor()
  await assertAccessible(merchant)
  assert.deepEqual(complaints, [])

  const { page } = await visitor(shop)
  await logIn(page, 'ada@example.com', 'example-password', '/orders')
  await buyAgain(page, '/product/honey-tea/', '€15.80')
})
