// Three units are bought, two ship, one is cancelled and one comes back. The tests build on each other.
// The last one covers the link in a guest's confirmation email, which also needs a mail server.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, test } from 'node:test'
import { ask, beginCheckout, enterDetails } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { openMailbox } from '../support/mailbox.js'
import { caller, logInAsOperator, numberOf, placeOrder, until } from '../support/operator.js'
import { openShop, visitor } from '../support/shop.js'

const INSTRUCTIONS = 'Send it to <Dock 4>, Hafenweg 2, Hamburg.'

let shop, mailbox, operator, merchant, shopper, guest, product, orderId
before(async () => {
  mailbox = await openMailbox()
  shop = await openShop({ settings: ({ origin }) => ({ SMTP_URL: mailbox.url, MAIL_FROM: 'orders@shop.test', SHOP_URL: origin }) })
  operator = await caller(shop, 'admin@prost.example', 'admin-password')
  const euros = (amount) => ({ amount, currencyCode: 'EUR' })
  const mug = { name: 'Test Mug', sku: 'TEST-MUG', price: euros('9.99'), stockQuantity: 10 }
  const zone = { countryCode: 'DE', shipping: euros('4.90'), taxPercent: '19', taxIncluded: true }
  const { createProduct, setDestination } = await operator(
    `mutation ($mug: CreateProductInput!, $zone: SetDestinationInput!) {
      createProduct(input: $mug) { product { id } }
      setDestination(input: $zone) { userErrors { message } }
    }`,
    { mug, zone },
  )
  assert.deepEqual(setDestination.userErrors, [])
  product = createProduct.product
  merchant = await visitor(shop)
  shopper = await visitor(shop)
  // The same shopper on another device, with only the link from an email.
  guest = await visitor(shop, { device: 'phone', theme: 'dark' })
})
after(async () => {
  await shop?.close()
  mailbox?.close()
})

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()
const region = (page, name) => page.getByRole('region', { name, exact: true })
const readOrder = async (fields) => (await operator(`query ($id: ID!) { order(id: $id) { ${fields} } }`, { id: orderId })).order

/** Opens the dialog behind a button of the console, fills it in, and confirms it with the button of the same name. */
async function act(name, fill) {
  const dialog = merchant.page.getByRole('dialog')
  await merchant.page.getByRole('main').getByRole('button', { name, exact: true }).click()
  await fill?.(dialog)
  await dialog.getByRole('button', { name, exact: true }).click()
  await dialog.waitFor({ state: 'detached' })
}

/** Selects a download button, and returns the text of the file. */
async function download(page, button, fileName) {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: button }).click()])
  assert.equal(file.suggestedFilename(), fileName)
  return readFile(await file.path(), 'latin1')
}

test('invoices start once the seller’s details are saved', async () => {
  const { page } = merchant
  await logInAsOperator(page, '/console/invoices')
  await page.getByText('New orders get no invoice.').waitFor()
  await page.getByRole('link', { name: 'Invoice settings' }).click()
  await page.getByText(/^Invoices start once you save .*VAT or tax number/).waitFor()
  await page.getByRole('link', { name: 'Edit the seller’s details' }).click()
  await page.getByLabel('Legal name').fill('Becher GmbH')
  await page.getByLabel('Street address').fill('Hafenweg 2')
  await page.getByRole('textbox', { name: 'City' }).fill('Hamburg')
  await page.getByLabel('Postal code').fill('20457')
  await page.getByRole('combobox', { name: 'Country' }).selectOption('DE')
  await page.getByLabel('VAT or tax number').fill('DE123456789')
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await page.getByText('Settings saved', { exact: true }).waitFor()
  await page.goBack()
  await page.getByText('Invoices are on.').waitFor()
  for (const name of ['Settings', 'Returns']) await page.getByRole('main').getByRole('link', { name, exact: true }).click()
  await page.getByLabel('Return instructions').fill(INSTRUCTIONS)
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await page.getByText('All changes saved').waitFor()
})

test('of three units, two ship and one is cancelled', async () => {
  const { page } = shopper
  await beginCheckout(page, { product, quantity: 3 })
  await enterDetails(page)
  await page.getByRole('button', { name: /^Pay now.*€34\.87/ }).click()
  await heading(page, 'Order confirmed')
  orderId = new URL(page.url()).pathname.split('/').at(-1)

  await merchant.page.goto(`/console/orders/${orderId}`)
  await act('Mark as shipped', async (dialog) => {
    await dialog.getByLabel('Shipping carrier').fill('DHL')
    await dialog.getByLabel('Tracking number').fill('0034')
    await dialog.getByLabel('Quantity of Test Mug').fill('2')
  })
  await page.reload()
  await heading(page, 'Part of your order is on its way')
  await page.getByText('1 still to come').waitFor()
  await region(page, 'Parcels').getByText('DHL 0034').waitFor()
  await region(page, 'Parcels').getByText('2 × Test Mug').waitFor()
  assert.equal(await page.getByRole('button', { name: 'Cancel order' }).count(), 0)

  await act('Refund', async (dialog) => {
    await dialog.getByLabel('Quantity of Test Mug').fill('1')
    await dialog.getByText('1 unshipped unit will be cancelled.').waitFor()
  })
  await page.reload()
  await heading(page, /^Your order is on its way/)
  await page.getByText('Cancelled or refunded').waitFor()
  await region(page, 'Refunds').getByText('€9.99 refunded on').waitFor()
})

test('one unit is returned through the link in an email', async () => {
  const { page } = guest
  const link = () => mailbox.emails.join().match(new RegExp(`/orders/${orderId}/view#token=[\\w.]+`))?.[0]
  await until(link)
  await page.goto(link())
  await page.getByRole('button', { name: 'Request a return' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('checkbox', { name: 'Test Mug' }).check()
  await dialog.getByRole('button', { name: 'Request return' }).click()
  await dialog.getByText('Choose a reason for the return.').waitFor()
  await dialog.getByRole('combobox', { name: 'Refund or exchange' }).selectOption('Exchange for the same item')
  await assertAccessible(page)
  await dialog.getByRole('radio', { name: 'Damaged or defective' }).click()
  await dialog.getByRole('button', { name: 'Request return' }).click()
  await region(page, 'Returns').getByText(/-R1: requested/).waitFor()
  await region(page, 'Returns').getByText('Exchange requested for: Test Mug').waitFor()

  await merchant.page.reload()
  await act('Approve return')
  await page.reload()
  await region(page, 'Returns').getByText(INSTRUCTIONS).waitFor()

  await act('Mark as received')
  await act('Refund return', async (refund) => {
    await refund.getByText('The customer asked for an exchange for Test Mug').waitFor()
    await refund.getByText('€9.99').first().waitFor()
  })
  await until(async () => (await readOrder('invoices { id }')).invoices.length === 3)
  await page.reload()
  await region(page, 'Returns').getByText(/-R1: refund initiated/).waitFor()
  await page.getByText(/^Total\s*€14\.89$/).waitFor()
  await assertAccessible(page)
})

test('the invoice and both credit notes can be downloaded, and add up', async () => {
  const { invoices, payments } = await readOrder('invoices { number } payments { captured { amount } refunded { amount } }')
  assert.deepEqual(invoices.map(({ number }) => number.replace(/-\d{4}-/, ' ')), ['TEST-INV 000001', 'TEST-CN 000001', 'TEST-CN 000002'])
  await shopper.page.reload()
  await merchant.page.goto('/console/invoices')

  const stated = []
  for (const { number } of invoices) {
    for (const { page } of [shopper, guest]) assert.match(await download(page, `Download PDF of ${number}`, `${number}.pdf`), /^%PDF-/)
    const xml = await download(merchant.page, `Download XML of ${number}`, `${number}.xml`)
    const cents = (element) => Number(xml.match(new RegExp(`<ram:${element}\\b[^>]*>([\\d.]+)<`))[1].replace('.', ''))
    stated.push({ net: cents('TaxBasisTotalAmount'), tax: cents('TaxTotalAmount'), total: cents('GrandTotalAmount') })
  }
  // 3 × 9.99 and 4.90 shipping, with 19% included. The second unit's tax is a cent lower, because the first was rounded up.
  assert.deepEqual(stated, [
    { net: 2930, tax: 557, total: 3487 },
    { net: 839, tax: 160, total: 999 },
    { net: 840, tax: 159, total: 999 },
  ])
  assert.deepEqual(payments, [{ captured: { amount: '34.87' }, refunded: { amount: '19.98' } }])
  const shown = await region(shopper.page, 'Invoices').getByText(/^-?€/).allInnerTexts()
  assert.deepEqual(shown, ['€34.87', '-€9.99', '-€9.99'])
  // The shopper kept one unit.
  await until(async () => (await operator('query ($id: ID!) { product(id: $id) { stockQuantity } }', product)).product.stockQuantity === 9)

  await assertAccessible(merchant.page)
  assert.deepEqual([merchant, shopper, guest].flatMap(({ complaints }) => complaints), [])
})

test('the price of the unit that the shopper keeps is reduced', async () => {
  const { page } = merchant
  await page.goto(`/console/orders/${orderId}`)
  await page.getByRole('button', { name: 'Refund', exact: true }).click()
  await page.getByRole('radio', { name: 'Part of an item’s price' }).click()
  await page.getByRole('dialog').getByLabel(/^Amount/).fill('2')
  await assertAccessible(page)
  await page.getByRole('dialog').getByRole('button', { name: 'Refund', exact: true }).click()
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await page.getByText(/^Price reduction\s*-€2\.00$/).waitFor()
  const { refunds } = await readOrder('refunds { items { quantity amount { amount } } }')
  assert.deepEqual(refunds.at(-1).items, [{ quantity: 0, amount: { amount: '2.00' } }])
})

test('a guest’s email link shows the order without a login, also while it delays the erasure of a deleted account', async () => {
  const desktop = await visitor(shop)
  const start = 'mutation { continueAsGuest(input: { email: "anna@prost.example" }) { token } }'
  const { continueAsGuest } = await ask(desktop.page, start)
  const guest = (query, variables) => ask(desktop.page, query, variables, continueAsGuest.token)
  const id = await placeOrder(guest)
  const number = await numberOf(guest, id)
  const confirmation = () => mailbox.emails.find((email) => email.includes(`Subject: [Test] Order ${number} confirmed`))
  await until(confirmation)
  const [link, token] = confirmation().match(/\/orders\/[\w-]+\/view#token=([\w.]+)/)

  const { page, complaints, leave } = await visitor(shop, { device: 'phone' })
  const sent = []
  page.on('request', (request) => sent.push(request.url().split('#')[0], request.headers().referer ?? ''))
  await page.goto(link)
  await page.getByRole('heading', { level: 1, name: 'Order confirmed' }).waitFor()
  await page.getByText(`Order ${number},`).waitFor()
  await page.getByText('Anna Ohm').waitFor()
  await page.getByRole('link', { name: 'Open in your account' }).click()
  await page.waitForURL(/\/login/)
  assert.deepEqual([...sent, page.url()].filter((url) => url.includes(token)), [])

  await guest('mutation { deleteAccount(input: {}) { userErrors { code } } }')
  const deletion = () => mailbox.emails.find((email) => email.includes('Subject: Your account was deleted'))
  await until(deletion)
  await page.goto(deletion().match(/\/orders\/[\w-]+\/view#token=[\w.]+/)[0])
  await page.getByText(`Order ${number},`).waitFor()

  await page.goto('/cart')
  await page.goto(link.slice(0, -4))
  await page.getByText('This link is invalid or has expired.').waitFor()
  assert.equal(await page.getByText('Anna Ohm').count(), 0)
  assert.deepEqual(complaints, [])
  await Promise.all([leave(), desktop.leave()])
})
