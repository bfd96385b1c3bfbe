// A merchant's work on a product with variants, and product import and export. The tests build on each other.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, test } from 'node:test'
import { caller, visitConsole } from '../support/operator.js'
import { openShop } from '../support/shop.js'

let shop, admin
before(async () => {
  shop = await openShop()
  admin = await caller(shop, 'admin@prost.example', 'admin-password')
})
after(() => shop?.close())

const LIST = '/console/products?q=Apron'
const button = (within, name) => within.getByRole('button', { name, exact: true })
const field = (within, label) => within.getByLabel(label, { exact: true })
const rowOf = (page, text) => page.getByRole('row').filter({ hasText: text })

async function apron() {
  const { productGroup } = await admin(`{ productGroup(slug: "linen-apron") {
    descriptionHtml
    variants { id name sku draft stockQuantity brand price { amount } }
  } }`)
  return productGroup
}

async function confirm(page, name) {
  await button(page.getByRole('dialog'), name).click()
  await page.getByRole('dialog').waitFor({ state: 'detached' })
}

async function save(page) {
  await button(page, 'Save').click()
  await page.getByText('All changes saved').waitFor()
}

test('creates a nested category', () =>
  visitConsole(shop, '/console/categories', async (page) => {
    await field(page, 'Name').fill('Textiles')
    await button(page, 'Create category').click()
    await page.getByRole('link', { name: 'Textiles' }).waitFor()
    await field(page, 'Name').fill('Kitchen')
    await page.getByLabel('Parent category').selectOption('Textiles')
    await button(page, 'Create category').click()
    await page.getByRole('link', { name: 'Textiles › Kitchen' }).waitFor()
  }))

test('creates a draft with variants, and continues after a SKU that is taken', () =>
  visitConsole(shop, '/console/products/new', async (page) => {
    await field(page, 'Title').fill('Linen Apron')
    await field(page, 'Description').fill('Washed <linen>')
    await button(page, 'Add formatting').click()
    await page.keyboard.press('ControlOrMeta+A')
    await button(page, 'Bold').click()
    await page.getByLabel('Status').selectOption('Draft')
    await field(page, 'Price').fill('20')
    await field(page, 'SKU').fill('APRON 1/2')
    await button(page, 'Choose categories').click()
    await page.getByRole('checkbox', { name: 'Textiles › Kitchen' }).check()
    await button(page, 'Add options like size or colour').click()
    await field(page, 'Option 1 name').fill('Size')
    await field(page, 'Option 1 values').pressSequentially('Small, Large,')
    await field(page.getByRole('group', { name: 'Small' }), 'Quantity').fill('2')
    const large = page.getByRole('group', { name: 'Large' })
    await field(large, 'Quantity').fill('30')
    await field(large, 'Price').fill('25')
    await field(large, 'SKU').fill('BEE-TRI-330')
    await button(page, 'Save').click()
    await large.getByText('Another product has this SKU.').waitFor()
    await field(large, 'SKU').fill('')
    await button(page, 'Save').click()
    assert.equal(await field(page, 'On hand: Large').inputValue(), '30')

    const { variants, descriptionHtml } = await apron()
    assert.equal(descriptionHtml, '<p><b>Washed &lt;linen&gt;</b></p>')
    assert.deepEqual(
      variants.map(({ sku, price, stockQuantity, draft }) => [sku, price.amount, stockQuantity, draft]),
      [
        ['APRON 1/2-Small', '20.00', 2, true],
        ['APRON 1/2-Large', '25.00', 30, true],
      ],
    )
  }))

test('publishes and reprices in bulk', () =>
  visitConsole(shop, LIST, async (page) => {
    await page.getByLabel('Select “Linen Apron”').click()
    await button(page, 'Set as active').click()
    await confirm(page, 'Set as active')
    await rowOf(page, 'Linen Apron').getByRole('cell', { name: 'Active' }).waitFor()

    await page.getByLabel('Select “Linen Apron”').click()
    await button(page, 'Change prices').click()
    await field(page, 'Percentage').fill('10')
    await page.getByRole('region', { name: 'Preview' }).getByText('€22.50').waitFor()
    await button(page.getByRole('dialog'), 'Change prices').click()
    await confirm(page, 'Done')
    await rowOf(page, 'Linen Apron').getByRole('cell', { name: '€18.00 – €22.50' }).waitFor()
  }))

test('filters by parent category and by low stock', () =>
  visitConsole(shop, '/console/products?stock=out', async (page) => {
    await rowOf(page, 'Out of stock').first().waitFor()
    await page.getByLabel('Category').selectOption('Textiles')
    await page.getByText('No products found').waitFor()
    await page.getByLabel('Stock').selectOption('low')
    await page.getByText('1 product', { exact: true }).waitFor()
    await rowOf(page, 'Linen Apron').getByText('2 variants').waitFor()
  }))

test('edits options and variants, and keeps the formatted description', async () => {
  const { variants, descriptionHtml } = await apron()
  await visitConsole(shop, `/console/products/${variants[0].id}`, async (page) => {
    const dialog = page.getByRole('dialog')
    await button(page, 'Add variants or edit options').click()
    await button(page, 'Add another option').click()
    await field(page, 'Option 2 name').fill('Color')
    await field(page, 'Option 2 values').fill('Blue, Red')
    await page.keyboard.press('Enter')
    await page.getByRole('checkbox', { name: 'Small / Red' }).uncheck()
    await field(page.getByRole('group', { name: 'Large / Red' }), 'SKU').fill('APRON L/RED')
    await save(page)

    await button(page, 'Large / Blue').click()
    await field(dialog, 'Price').fill('24')
    await confirm(page, 'Save')
    await page.waitForFunction((cell) => cell.value === '24.00', await field(page, 'Price: Large / Blue').elementHandle())

    // The page's URL names this variant.
    await button(page, 'Delete “Small / Blue”').click()
    await confirm(page, 'Delete')
    await page.waitForURL(`**/${variants[1].id}`)

    await field(page, 'Brand').fill('Flax')
    await field(page, 'Price: Large / Red').fill('26')
    await field(page, 'On hand: Large / Red').fill('4')
    await save(page)
  })
  const edited = await apron()
  assert.equal(edited.descriptionHtml, descriptionHtml)
  assert.deepEqual([edited.variants[1].price.amount, edited.variants[1].stockQuantity], ['26.00', 4])
  assert.deepEqual(
    edited.variants.map(({ name, brand }) => [name, brand]),
    [
      ['Linen Apron - Large / Blue', 'Flax'],
      ['Linen Apron - Large / Red', 'Flax'],
    ],
  )
})

test('previews HTML only after the server has sanitised it', () =>
  visitConsole(shop, LIST, async (page) => {
    await page.getByRole('link', { name: 'Linen Apron' }).click()
    await button(page, 'Show HTML').click()
    await page.locator('textarea[name=description]').fill('<h3 onclick="alert(1)">Care</h3>')
    assert.ok(await button(page, 'Show editor').isDisabled())
    await save(page)
    await button(page, 'Show editor').click()
    assert.equal(await page.getByRole('textbox', { name: 'Description', exact: true }).innerHTML(), '<h3>Care</h3>')
  }))

const withImportPage = (work) => visitConsole(shop, '/console/products/import', work)
const upload = (page, name, content) =>
  page.locator('input[type=file]').setInputFiles({ name, mimeType: 'text/csv', buffer: Buffer.from(content) })

async function variant(sku) {
  const query = 'query ($q: String) { products(first: 1, filter: { q: $q }) { edges { node { name stockQuantity price { amount currencyCode } } } } }'
  return (await admin(query, { q: sku })).products.edges[0]?.node
}

test('a file is previewed, survives a reload, and is imported without its refused row', () =>
  withImportPage(async (page) => {
    await upload(page, 'list.csv', 'sku,name,price,stock,category\nTEST-002,Test Soda,1.10,12,Lemonades\nTEST-003,Test Cola,free,1,')
    await page.getByRole('row').filter({ hasText: 'free' }).getByRole('cell', { name: '3', exact: true }).waitFor()
    await page.getByText('Lemonades').waitFor()
    assert.ok(await page.getByLabel('Download images').isChecked())
    await page.getByRole('combobox', { name: 'Currency' }).selectOption('CHF')
    await page.getByText(/CHF\s1\.10/).waitFor()
    assert.equal(await variant('TEST-002'), undefined)

    await page.reload()
    await page.getByRole('button', { name: 'Import one variant' }).click()
    await page.getByText('Import complete').waitFor()
    assert.deepEqual(await variant('TEST-002'), { name: 'Test Soda', stockQuantity: 12, price: { amount: '1.10', currencyCode: 'CHF' } })
  }))

test('unknown headings are mapped', () =>
  withImportPage(async (page) => {
    await upload(page, 'tuotteet.csv', 'Koodi,Nimitys,Myyntihinta\nTEST-004,Test Sima,"4,50"')
    await page.getByText('Some columns are not recognised').waitFor()
    for (const [heading, standard] of [['Koodi', 'SKU'], ['Nimitys', 'Name'], ['Myyntihinta', 'Regular price']]) {
      await page.getByLabel(heading).selectOption(standard)
    }
    await page.getByRole('button', { name: 'Apply mapping' }).click()
    await page.getByRole('button', { name: 'Import one variant' }).click()
    await page.getByText('Import complete').waitFor()
    assert.equal((await variant('TEST-004')).price.amount, '4.50')
  }))

test('importing the export changes nothing', () =>
  withImportPage(async (page) => {
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Export products' }).click()])
    assert.equal(download.suggestedFilename(), 'products.csv')
    await upload(page, 'products.csv', await readFile(await download.path()))
    await page.getByRole('button', { name: 'Finish without changes' }).waitFor()
    assert.equal(await page.getByText('Refused rows are left out').count(), 0)
  }))

test('duplicates a product, and the grid saves a pasted block but not stock that has changed meanwhile', () =>
  visitConsole(shop, '/console/products?q=Sunday+Roast', async (page) => {
    await page.getByRole('table').getByRole('link').first().click()
    await button(page, 'More actions').click()
    await page.getByRole('menuitem', { name: 'Duplicate' }).click()
    await field(page.getByRole('dialog'), 'Title').fill('Zephyr')
    await confirm(page, 'Duplicate')
    await page.getByRole('heading', { name: 'Zephyr' }).waitFor()
    const [{ id, name }] = (await admin('{ productGroup(slug: "zephyr") { variants { id name } } }')).productGroup.variants

    await page.goto('/console/inventory?q=Zephyr')
    await field(page, `Cost per item: ${name}`).focus()
    await page.keyboard.press('ArrowRight')
    await page.evaluate(() => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', '321\t9\r\n')
      document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
    })
    await admin(`mutation { adjustStock(input: { productId: "${id}", change: 3, reason: "Received" }) { userErrors { code } } }`)
    await button(page, 'Review changes').click()
    const review = page.getByRole('dialog')
    await button(review, 'Save').click()
    await review.getByText('On hand changed to 3 while you were counting').waitFor()
    await field(review, `On hand: ${name}`).fill('9')
    await confirm(page, 'Save')
    assert.deepEqual((await admin(`{ product(id: "${id}") { stockQuantity weightGrams } }`)).product, { stockQuantity: 9, weightGrams: 321 })
  }))
