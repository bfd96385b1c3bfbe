// Product import and export in the console.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, test } from 'node:test'
import { caller, visitConsole } from './operator.js'
import { openShop } from './shop.js'

let shop, operator
before(async () => {
  shop = await openShop()
  operator = await caller(shop, 'admin@prost.example', 'admin-password')
})
after(() => shop?.close())

const withImportPage = (work) => visitConsole(shop, '/console/products/import', work)
const upload = (page, name, content) =>
  page.locator('input[type=file]').setInputFiles({ name, mimeType: 'text/csv', buffer: Buffer.from(content) })

async function variant(sku) {
  const query = 'query ($q: String) { products(first: 1, filter: { q: $q }) { edges { node { name stockQuantity price { amount currencyCode } } } } }'
  return (await operator(query, { q: sku })).products.edges[0]?.node
}

test('a file is previewed, survives a reload, and is imported without its refused row', () =>
  withImportPage(async (page) => {
    await upload(page, 'list.csv', 'sku,name,price,stock,category\nTEST-002,Test Soda,1.10,12,Lemonades\nTEST-003,Test Cola,free,1,')
    await page.getByRole('row').filter({ hasText: 'free' }).getByRole('cell', { name: '3', exact: true }).waitFor()
    await page.getByText('Lemonades').waitFor()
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
