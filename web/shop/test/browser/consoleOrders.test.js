// Orders in the console: search, export, shipping and packing slips.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, test } from 'node:test'
import { caller, dispute, numberOf, placeOrder, visitConsole } from './operator.js'
import { openShop } from './shop.js'

let shop, customer
before(async () => {
  shop = await openShop()
  customer = await caller(shop, 'demo@prost.example', 'demo-password')
})
after(() => shop?.close())

test('searching by number overrides the filters, and the parent link keeps the search', async () => {
  const id = await placeOrder(customer)
  const number = await numberOf(customer, id)
  await visitConsole(shop, '/console/orders?status=CANCELLED&from=2020-01-01&to=2020-01-02', async (page) => {
    await page.getByText('Try changing the status or date filters.').waitFor()
    await page.getByRole('search', { name: /Order number/ }).getByRole('searchbox').fill(number)
    await page.getByRole('table').getByRole('link', { name: number }).click()
    await page.getByRole('heading', { name: `Order ${number}` }).waitFor()
    await page.getByRole('main').getByRole('link', { name: 'Orders', exact: true }).click()
    await page.waitForURL((url) => url.pathname === '/console/orders' && url.search === `?q=${number}`)
    await page.getByRole('table').getByRole('link', { name: number }).waitFor()
  })
})

test('an order is found by its recipient, and by the short number in an older email', async () => {
  const id = await placeOrder(customer)
  const number = await numberOf(customer, id)
  await visitConsole(shop, '/console/orders?q=anna+OHM', async (page) => {
    await page.getByRole('table').getByRole('link', { name: number }).waitFor()
    await page.keyboard.press('/')
    await page.keyboard.type(`#${id.slice(-8)}`)
    await page.keyboard.press('Enter')
    await page.getByRole('heading', { level: 1, name: /^Results for/ }).waitFor()
    await page.getByRole('table').getByRole('link', { name: number }).waitFor()
  })
})

test('the export is the books’ file of orders', async () => {
  const id = await placeOrder(customer)
  await visitConsole(shop, '/console/orders', async (page) => {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Export' }).click(),
    ])
    assert.match(download.suggestedFilename(), /^orders-[\d-]+\.csv$/)
    assert.match(await readFile(await download.path(), 'utf8'), new RegExp(`,confirmed,P-\\d+,,Anna Ohm,.*,${id},EUR,.*,true`))
  })
})

test('orders are shipped in bulk, and the order page links to the tracking URL', async () => {
  const [id, other] = [await placeOrder(customer), await placeOrder(customer)]
  await visitConsole(shop, '/console/orders?status=CONFIRMED', async (page) => {
    for (const order of [id, other]) {
      await page.getByRole('checkbox', { name: `Select order ${await numberOf(customer, order)}` }).click()
    }
    await page.getByRole('button', { name: 'Mark 2 orders as shipped' }).click()
    const dialog = page.getByRole('dialog')
    await dialog.getByLabel('Shipping carrier').fill('UPS')
    await dialog.getByLabel(`Tracking number for ${await numberOf(customer, id)}`).fill('1Z99')
    await dialog.getByRole('button', { name: 'Mark as shipped', exact: true }).click()
    await dialog.getByText('2 of 2 shipped').waitFor()

    await page.goto(`/console/orders/${id}`)
    await page.getByText(/UPS\s+1Z99/).waitFor()
    await page.getByRole('button', { name: 'Update tracking' }).click()
    await dialog.getByLabel('Shipping carrier').fill('DHL')
    await dialog.getByLabel('Tracking number').fill('0034')
    await dialog.getByLabel('Tracking URL').fill('https://example.com/0034')
    await dialog.getByRole('button', { name: 'Update tracking' }).click()
    await dialog.waitFor({ state: 'detached' })
    await page.getByRole('link', { name: '0034', exact: true }).waitFor()
    await page.goto(`/orders/${id}`)
    const link = page.getByRole('link', { name: '0034', exact: true })
    assert.equal(await link.getAttribute('href'), 'https://example.com/0034')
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
    await page.goBack()

    await page.getByRole('button', { name: 'Cancel parcel' }).click()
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
    assert.equal(await table.getByRole('checkbox').count(), 0)
    await table.getByTitle(id).click()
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

test('a packing slip shows the address and items, and prices only on request', async () => {
  const id = await placeOrder(customer)
  await visitConsole(shop, `/console/orders/${id}`, async (page) => {
    await page.getByRole('link', { name: 'Packing slip' }).click()
    await page.getByRole('heading', { level: 2, name: `Order ${await numberOf(customer, id)}` }).waitFor()
    await page.evaluate(() => void (window.print = () => (document.title = 'printed')))
    await page.getByRole('button', { name: 'Print' }).click()
    assert.equal(await page.title(), 'printed')

    await page.emulateMedia({ media: 'print' })
    const paper = await page.locator('body').innerText()
    for (const said of [id, 'Anna Ohm', 'Am Hof 1', '50667 Cologne', 'Germany']) assert.ok(paper.includes(said), paper)
    assert.match(await page.getByRole('row').nth(1).innerText(), /^2\s+\S.*\s[\w.-]+$/s)
    assert.doesNotMatch(paper, /€|Overview/)

    await page.emulateMedia({ media: 'screen' })
    await page.getByRole('checkbox', { name: 'Show prices' }).click()
    await page.locator('dl > div').filter({ hasText: /^Total/ }).getByText(/^€/).waitFor()
  })
})

test('an order whose address changed after printing ships only once the slip is reprinted', async () => {
  const id = await placeOrder(customer)
  const correct = 'mutation ($input: CorrectOrderAddressInput!) { correctOrderAddress(input: $input) { userErrors { code } } }'
  const elsewhere = { fullName: 'Anna Ohm', line1: 'Neumarkt 2', city: 'Cologne', postalCode: '50667', countryCode: 'DE' }
  await visitConsole(shop, '/console', async (page) => {
    const print = async (street) => {
      await page.goto(`/console/orders/${id}/slip`)
      await page.getByText(street).waitFor()
      await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')))
    }
    const ship = async () => {
      await page.goto(`/console/orders/${id}`)
      await page.getByRole('button', { name: 'Mark as shipped', exact: true }).click()
      await page.getByRole('dialog').getByRole('button', { name: 'Mark as shipped', exact: true }).click()
    }
    await print('Am Hof 1')
    await customer(correct, { input: { id, shippingAddress: elsewhere } })
    await ship()
    await page.getByText('The shipping address changed after the packing slip was printed.').waitFor()
    await print('Neumarkt 2')
    await ship()
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    await page.getByRole('button', { name: 'Update tracking' }).waitFor()
  })
})
