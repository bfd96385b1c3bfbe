// Orders in the console: search, export, shipping and packing slips.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, test } from 'node:test'
import { chooseRare } from '../support/consoleJourneys.js'
import { assertAccessible } from '../support/accessible.js'
import { caller, dispute, numberOf, placeOrder, visitConsole } from '../support/operator.js'
import { openShop } from '../support/shop.js'

let shop, customer
before(async () => {
  shop = await openShop()
  customer = await caller(shop, 'demo@prost.example', 'demo-password')
})
after(() => shop?.close())

const press = (within, name) => within.getByRole('button', { name, exact: true }).click()

async function download(page, button, click = press) {
  const [file] = await Promise.all([page.waitForEvent('download'), click(page, button)])
  return readFile(await file.path(), 'utf8')
}

test('orders are found, tagged, printed and exported, and shipped from a tracking file', async () => {
  const ids = [await placeOrder(customer), await placeOrder(customer)]
  const [first, moved] = await Promise.all(ids.map((id) => numberOf(customer, id)))
  await visitConsole(shop, '/console/orders?status=CANCELLED&to=2020-01-02', async (page) => {
    const dialog = page.getByRole('dialog')
    await page.getByRole('searchbox', { name: /^Order number/ }).fill('anna OHM')
    await page.getByRole('checkbox', { name: 'Select all orders on this page' }).click()
    await page.getByRole('region').getByRole('button', { name: 'More actions' }).click()
    await page.getByRole('menuitem', { name: 'Edit tags' }).click()
    await dialog.getByLabel('Add tags').fill('Monday')
    await press(dialog, 'Save')
    await page.getByRole('table').getByText('Monday').nth(1).waitFor()
    assert.match(await download(page, 'Export', chooseRare), new RegExp(`${first},.*,demo@prost.example,confirmed,paid,unfulfilled,Monday,`))
    await press(page, 'Export for labels')
    assert.match(await download(page, 'Export 2 orders'), new RegExp(`${first},Anna Ohm,,Am Hof 1,,50667,Cologne,`))

    const shippingAddress = { fullName: 'Anna Ohm', line1: 'Neumarkt 2', city: 'Cologne', postalCode: '50667', countryCode: 'DE' }
    await customer('mutation ($input: CorrectOrderAddressInput!) { correctOrderAddress(input: $input) { userErrors { code } } }', {
      input: { id: ids[1], shippingAddress },
    })
    await chooseRare(page, 'Import tracking')
    await dialog.getByLabel('Shipping carrier').fill('DHL')
    const buffer = Buffer.from(`Order number,Tracking number\n${first},0034\n${moved},0035\nP-999999,0036\n`)
    await dialog.locator('input[type=file]').setInputFiles({ name: 'tracking.csv', mimeType: 'text/csv', buffer })
    await dialog.getByRole('listitem').filter({ hasText: 'Line 4' }).getByText('No order has this number').waitFor()
    await press(dialog, 'Mark 2 orders as shipped')
    await dialog.getByRole('listitem').filter({ hasText: moved }).getByText('The shipping address changed').waitFor()
    await assertAccessible(page)
    await press(dialog, 'Done')

    // A label with the new address lets the order ship. The list keeps its search and selection meanwhile.
    await page.getByRole('checkbox', { name: `Select order ${moved}` }).click()
    await page.getByRole('link', { name: 'Print', exact: true }).click()
    await page.getByRole('heading', { name: 'Pick list for 1 order' }).waitFor()
    await page.getByText('Neumarkt 2').waitFor()
    await page.emulateMedia({ media: 'print' })
    assert.doesNotMatch(await page.locator('body').innerText(), new RegExp(`€|Overview|${ids[1]}`))
    await page.emulateMedia({ media: 'screen' })
    await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')))
    await page.getByRole('main').getByRole('link', { name: 'Orders', exact: true }).click()
    await press(page, 'Export for labels')
    assert.match(await download(page, 'Export 1 order'), /Neumarkt 2/)
    await press(page, 'Mark as shipped')
    await dialog.getByLabel('Shipping carrier').fill('UPS')
    await dialog.getByLabel(`Tracking number for ${moved}`).fill('1Z99')
    await press(dialog, 'Mark 1 order as shipped')
    await press(dialog, 'Done')

    await page.getByRole('link', { name: moved }).click()
    await page.getByRole('listitem').filter({ hasText: 'A parcel was shipped by admin.' }).getByText('UPS 1Z99').waitFor()
    await chooseRare(page, 'Update tracking', page.getByRole('listitem'))
    await dialog.getByLabel('Tracking URL').fill('https://example.com/1Z99')
    await press(dialog, 'Update tracking')
    await page.getByRole('link', { name: '1Z99', exact: true }).waitFor()
    await page.getByLabel('New note').fill('Ring twice')
    await press(page, 'Add note')
    await press(page, 'Delete note')
    await press(dialog, 'Delete note')
    await page.getByText('Ring twice').waitFor({ state: 'detached' })
  })
})

test('a parcel has its own packing slip, and a cancelled one can be shipped again', async () => {
  const id = await placeOrder(customer)
  await visitConsole(shop, `/console/orders/${id}`, async (page) => {
    const dialog = page.getByRole('dialog')
    await page.getByRole('button', { name: 'Mark as shipped', exact: true }).click()
    await dialog.getByRole('spinbutton').fill('1')
    await dialog.getByRole('button', { name: 'Mark as shipped', exact: true }).click()
    await page.getByText('Partially shipped', { exact: true }).waitFor()

    await page.getByRole('link', { name: 'Packing slip for parcel 1' }).click()
    await page.getByRole('button', { name: 'Print' }).waitFor()
    assert.match(await page.getByRole('row').nth(1).innerText(), /^1\s/)
    await page.getByRole('checkbox', { name: 'Show prices' }).click()
    await page.getByRole('cell', { name: /^€/ }).waitFor()
    await page.goBack()

    await chooseRare(page, 'Cancel parcel', page.getByRole('listitem'))
    await dialog.getByRole('button', { name: 'Cancel parcel' }).click()
    await page.getByRole('button', { name: 'Cancel order' }).waitFor()
    await page.getByRole('button', { name: 'Mark as shipped', exact: true }).click()
    assert.equal(await dialog.getByRole('spinbutton').inputValue(), '2')
  })
})

test('a disputed order is flagged, and shipped only after a confirmation', async () => {
  const id = await placeOrder(customer)
  await dispute(shop, id)
  await visitConsole(shop, `/console/orders?q=${id}`, async (page) => {
    const table = page.getByRole('table')
    await table.getByText('Payment disputed').waitFor()
    await table.getByRole('link').click()
    await page.getByRole('alert').getByText('Payment disputed').waitFor()
    await page.getByRole('main').getByRole('button', { name: 'Mark as shipped', exact: true }).click()
    const dialog = page.getByRole('dialog')
    const confirm = dialog.getByRole('button', { name: 'Mark as shipped', exact: true })
    await dialog.getByText('Payment disputed').waitFor()
    assert.ok(await confirm.isDisabled())
    await dialog.getByRole('checkbox', { name: 'Ship this order anyway' }).click()
    await confirm.click()
    await page.getByText('Order marked as shipped').first().waitFor()
  })
})
