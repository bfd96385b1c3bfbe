// The basic tier: the built app sells. A guest buys, and staff ship the order.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { enterAndQuote, recordOperations } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { visitConsole } from '../support/operator.js'
import { settled } from '../support/settled.js'
import { openShop, visitor } from '../support/shop.js'

let shop
before(async () => (shop = await openShop({ shared: true })))
after(() => shop?.close())

test('a guest searches, buys, and sees that staff have shipped the order', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await page.goto('/')
  await page.getByRole('combobox').fill('kabinett')
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { level: 1, name: 'kabinett' }).waitFor()
  await page.getByRole('main').getByRole('link', { name: /Kabinett/ }).first().click()
  await page.getByRole('button', { name: 'Add to cart' }).first().waitFor()
  await settled(page)
  const operations = recordOperations(page)
  await page.getByRole('button', { name: 'Add to cart' }).first().click()
  await page.getByRole('dialog', { name: 'Your cart' }).locator('dl[aria-busy=false]').waitFor()
  await page.getByRole('dialog', { name: 'Your cart' }).getByRole('link', { name: 'Check out' }).click()
  await page.getByLabel('Email').fill('ada@prost.example')
  await enterAndQuote(page)
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await page.getByRole('heading', { level: 1, name: 'Order confirmed' }).waitFor()
  await page.getByRole('button', { name: 'Cart, empty' }).waitFor()
  await settled(page)
  assert.deepEqual(operations, ['AddToCart', 'CheckoutOptions', 'Charges', 'Charges', 'ContinueAsGuest', 'Checkout', 'Order'])

  await visitConsole(shop, `/console${new URL(page.url()).pathname}`, async (staff) => {
    for (const part of ['main', 'dialog']) await staff.getByRole(part).getByRole('button', { name: 'Mark as shipped' }).click()
    await staff.getByRole('heading', { name: 'Parcel 1' }).waitFor()
  })
  await page.reload()
  await page.getByRole('heading', { level: 1, name: /^Your order is on its way/ }).waitFor()
  await assertAccessible(page)
  // Unlike the full browser, the headless shell does not load the icon by itself.
  await page.locator('link[rel=icon]').evaluate(({ href }) => Object.assign(new Image(), { src: href }).decode())
  assert.deepEqual(complaints, [])
  await leave()
})
