// Two engraved mugs and an e-book in one cart, from the product editor to the download and an exchange.
import assert from 'node:assert/strict'
import { Buffer } from 'node:buffer'
import { readFile } from 'node:fs/promises'
import { after, before, test } from 'node:test'
import { enterDetails } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { caller, logInAsOperator } from '../support/operator.js'
import { openShop, PHONE, visitor } from '../support/shop.js'

/** Large enough to be uploaded in several parts. */
const BOOK = { name: 'Recipes.epub', mimeType: 'application/epub+zip', buffer: Buffer.alloc(2_500_000, 'Chapter one') }

let shop, operator
before(async () => {
  shop = await openShop()
  operator = await caller(shop, 'admin@prost.example', 'admin-password')
})
after(() => shop?.close())

const press = (scope, name) => scope.getByRole('button', { name, exact: true }).first().click()

async function createProduct(name, amount, fields) {
  const input = { name, sku: name, price: { amount, currencyCode: 'EUR' }, stockQuantity: 5, ...fields }
  const query = 'mutation ($input: CreateProductInput!) { createProduct(input: $input) { product { id } } }'
  return (await operator(query, { input })).createProduct.product.id
}

test('a guest buys engraved mugs and an e-book, downloads it, and exchanges a mug at no cost', async () => {
  const [mug, book] = [await createProduct('Mug', '12.00'), await createProduct('Recipes', '9.00', { requiresShipping: false })]
  const visitors = [await visitor(shop), await visitor(shop, PHONE)]
  const [staff, page] = visitors.map((each) => each.page)
  const dialog = staff.getByRole('dialog')
  const confirm = (name) => press(dialog, name).then(() => dialog.waitFor({ state: 'detached' }))

  await logInAsOperator(staff, `/console/products/${mug}`)
  await staff.getByRole('heading', { name: 'Personalisation' }).click()
  await press(staff, 'Add input')
  const input = staff.getByRole('group', { name: /^(Add input|Engraving)$/ })
  await input.getByLabel('Label').fill('Engraving')
  await input.getByLabel('Surcharge (EUR)').fill('3')
  await input.getByRole('checkbox', { name: 'Required' }).check()
  await press(staff, 'Save')
  await staff.getByText('All changes saved').waitFor()
  await staff.goto(`/console/products/${book}`)
  await staff.getByRole('heading', { name: 'Files' }).click()
  await staff.getByLabel('Add file').setInputFiles(BOOK)
  await press(staff, 'Save')
  await staff.getByRole('button', { name: `Download ${BOOK.name}` }).waitFor()

  const add = async (shown) => {
    await press(page, 'Add to cart')
    await page.getByRole('dialog').getByText(shown).first().waitFor()
    await page.keyboard.press('Escape')
  }
  await page.goto('/products/mug')
  await press(page, 'Add to cart')
  await page.getByText('This field is required.').waitFor()
  await assertAccessible(page)
  for (const name of ['Ana', 'Benedict']) {
    await page.getByRole('textbox', { name: 'Engraving' }).fill(name)
    await page.getByText('Price with your choices: €15.00').waitFor()
    await add(name)
  }
  await page.goto('/products/recipes')
  await add('Recipes')

  await page.goto('/checkout')
  await page.getByLabel('Email').fill('reader@prost.example')
  await enterDetails(page)
  await page.getByRole('checkbox', { name: 'I want my downloads' }).check()
  await page.getByRole('button', { name: /^Pay now/ }).click()
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: BOOK.name }).click()])
  assert.equal(download.suggestedFilename(), BOOK.name)
  assert.ok(BOOK.buffer.equals(await readFile(await download.path())))

  await staff.goto(`/console${new URL(page.url()).pathname}`)
  await press(staff, 'Mark as shipped')
  await confirm('Mark as shipped')
  await press(staff, 'Return or exchange')
  await dialog.getByRole('spinbutton').first().fill('1')
  await dialog.getByRole('radio', { name: 'Exchange now' }).click()
  await press(dialog, 'Receive and continue')
  await press(dialog, 'Choose replacement')
  await dialog.getByRole('button', { name: /^Mug/ }).click()
  await dialog.getByRole('textbox', { name: 'Engraving' }).fill('Anna')
  await confirm('Exchange items')

  await page.reload()
  await page.getByRole('heading', { level: 1, name: 'Exchange confirmed' }).waitFor()
  await page.getByRole('link', { name: BOOK.name }).waitFor()
  const text = await page.getByRole('main').innerText()
  for (const expected of [/Engraving:\s*Anna/, /Engraving:\s*Benedict/, /Subtotal\s+€39\.00/]) assert.match(text, expected)
  assert.doesNotMatch(text, /refunded|Balance due/i)
  assert.deepEqual(visitors.flatMap((each) => each.complaints), [])
})
