// A merchant opens the EU, schedules a sale and adds francs and French to an empty shop. A shopper in Geneva buys.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, test } from 'node:test'
import { assertAccessible } from '../support/accessible.js'
import { openMailbox } from '../support/mailbox.js'
import { caller, until } from '../support/operator.js'
import { openShop, visitor } from '../support/shop.js'

const SELLER = { company: 'Tee GmbH', line1: 'Torstraße 1', postalCode: '10119', city: 'Berlin', countryCode: 'DE', vatId: 'DE123456789' }
const TEAPOT = { name: 'Teapot', sku: 'POT', price: { amount: '50.00', currencyCode: 'EUR' }, stockQuantity: 5 }

let shop, mailbox, merchant, page, dialog
before(async () => {
  mailbox = await openMailbox()
  shop = await openShop({ empty: true, settings: ({ origin }) => ({ SMTP_URL: mailbox.url, MAIL_FROM: 'orders@shop.test', SHOP_URL: origin }) })
  merchant = await visitor(shop)
  page = merchant.page
  dialog = page.getByRole('dialog')
  const { stdout } = await shop.prost('users', 'setup-link')
  await page.goto(stdout.match(/\/setup#token=\w+/)[0])
  await page.getByLabel('Email').fill('ada@example.com')
  await page.getByLabel('Username').fill('ada')
  await page.getByLabel('Password').fill('correct horse')
  await page.getByRole('button', { name: 'Create admin account' }).click()
  await page.waitForURL('**/console/setup')

  const ask = await caller(shop, 'ada@example.com', 'correct horse')
  const results = await ask(
    `mutation ($shop: UpdateShopInput!, $product: CreateProductInput!) {
      updateShop(input: $shop) { userErrors { message } }
      createProduct(input: $product) { userErrors { message } } }`,
    { shop: { seller: SELLER }, product: TEAPOT },
  )
  assert.deepEqual(Object.values(results).flatMap(({ userErrors }) => userErrors), [])
})
after(async () => {
  await shop?.close()
  mailbox?.close()
})

const heading = (on, name) => on.getByRole('heading', { level: 1, name }).waitFor()
const saveButton = (part) => part.getByRole('button', { name: 'Save', exact: true })

async function open(...names) {
  for (const name of names) await page.getByRole('navigation', { name: 'Console navigation' }).getByRole('link', { name, exact: true }).click()
}

async function download(button) {
  const [file] = await Promise.all([button.page().waitForEvent('download'), button.click()])
  return readFile(await file.path(), 'utf8')
}

test('the merchant opens the EU in one step', async () => {
  await open('Settings')
  await page.getByRole('link', { name: 'Shipping', exact: true }).click()
  await page.getByRole('button', { name: 'Add shipping zone' }).click()
  await dialog.getByLabel('Country').selectOption('European Union')
  await dialog.getByLabel('Shipping rate').fill('9')
  assert.equal(await dialog.getByLabel('Tax rate for Finland').inputValue(), '25.5')
  await saveButton(dialog).click()
  await dialog.getByRole('alert').getByText('VAT for consumers in other EU countries').waitFor()
  await assertAccessible(page)
  await dialog.getByRole('radio', { name: 'Your country’s rates' }).click()
  await dialog.getByRole('alert').getByText('I have checked these VAT rates').waitFor()
  await dialog.getByRole('checkbox', { name: 'I have checked these VAT rates' }).click()
  await saveButton(dialog).click()
  const zone = page.getByRole('region', { name: 'European Union, EUR' })
  await zone.getByText('17% – 27%, included').waitFor()
  await zone.getByText('27 countries').waitFor()
  await zone.getByText('€9.00').waitFor()
  await page.getByText('other EU countries: Your country’s rates').waitFor()
  await page.getByRole('button', { name: 'Change', exact: true }).click()
  await dialog.getByRole('radio', { name: 'The rates of the customer’s country' }).click()
  await saveButton(dialog).click()
  await page.getByText('other EU countries: The rates of the customer’s country').waitFor()
})

test('a country with its own shipping rate is shown as its own zone', async () => {
  await page.getByRole('button', { name: 'Add shipping zone' }).click()
  await dialog.getByLabel('Country').selectOption('Germany')
  await dialog.getByLabel('Shipping rate').fill('4.90')
  await saveButton(dialog).click()
  await page.getByRole('region', { name: 'Germany, EUR' }).getByText('€4.90').waitFor()
  await page.getByText('26 countries').waitFor()
})

test('the merchant schedules a sale, and the product editor keeps the base price', async () => {
  await open('Products', 'Price lists')
  await page.getByRole('link', { name: 'Schedule a sale' }).click()
  await page.getByLabel('Name', { exact: true }).fill('Winter sale')
  await page.getByLabel('Percent off').fill('20')
  await page.getByLabel('Ends').fill('2099-01-31T18:30')
  await saveButton(page).click()
  await heading(page, 'Winter sale')

  await open('Products')
  await page.getByRole('link', { name: 'Teapot' }).click()
  await page.getByText('changes the base price of €50.00 to €40.00').waitFor()
  assert.equal(await page.getByLabel('Price', { exact: true }).inputValue(), '50.00')
})

test('the merchant adds francs, and is led to a zone for them', async () => {
  await open('Price lists')
  await page.getByRole('link', { name: 'Add a currency' }).click()
  await page.getByRole('combobox', { name: 'Currency' }).selectOption('CHF')
  await page.getByLabel('CHF per 1 EUR').fill('0.9405')
  await page.getByLabel('Rounding').selectOption('To the nearest 0.10')
  await saveButton(page).click()
  await heading(page, 'Swiss Franc')

  await page.getByRole('link', { name: 'Add shipping zone' }).click()
  await dialog.getByLabel('Shipping rate').fill('12')
  await dialog.getByLabel('Tax rate (%)').fill('8.1')
  await saveButton(dialog).click()
  await page.getByRole('region', { name: 'Switzerland, CHF' }).waitFor()
})

test('the merchant adds French and translates the product', async () => {
  await open('Settings')
  await page.getByRole('link', { name: 'Languages', exact: true }).click()
  await page.getByRole('checkbox', { name: 'French' }).check()
  await saveButton(page).click()
  await page.getByText('Settings saved', { exact: true }).waitFor()
  await page.getByRole('link', { name: 'Translate your content' }).click()
  await page.getByLabel('Translate into').selectOption('fr')
  const form = page.getByRole('form', { name: 'Teapot' })
  await form.getByLabel('Name').and(page.locator(':lang(fr)')).fill('Bouilloire')
  await saveButton(form).click()
  await form.getByText('All changes saved').waitFor()
  assert.deepEqual(merchant.complaints, [])
})

test('a shopper in Geneva pays the sale price in francs, and gets the email and invoice in French', async () => {
  const { page: store, complaints, leave } = await visitor(shop, { locale: 'fr-CH' })
  await store.goto('/products/teapot')
  await heading(store, 'Bouilloire')
  assert.equal(new URL(store.url()).pathname, '/fr/products/teapot')
  for (const price of [/37[.,]60\sCHF/, /47[.,]00\sCHF/]) await store.getByRole('main').getByText(price).first().waitFor()
  await store.getByRole('button', { name: 'Ajouter au panier' }).first().click()
  await store.getByRole('dialog').getByRole('link', { name: 'Commander' }).click()
  await store.getByRole('textbox', { name: 'E-mail' }).fill('anne@example.com')
  await store.getByLabel('Prénom et nom').fill('Anne Favre')
  await store.getByLabel('Numéro et rue').fill('Rue du Rhône 1')
  await store.getByLabel('Code postal').fill('1204')
  await store.getByLabel('Ville').fill('Genève')
  await store.getByRole('radio', { name: '4242' }).click()
  await store.getByRole('button', { name: /Commander et payer · 49[.,]60\sCHF/ }).click()
  await heading(store, 'Commande confirmée')

  const confirmation = () => mailbox.emails.find((email) => email.includes('To: anne@example.com') && email.includes('Bouilloire'))
  await until(confirmation)
  assert.match(confirmation(), /commande[^]+49[.,]60\W+CHF/)

  const pdf = await download(store.getByRole('button', { name: 'Télécharger le PDF' }))
  assert.match(pdf, /\/Lang ?\(fr\)/)
  assert.match(pdf, /Facture/i)
  await open('Orders', 'Invoices')
  const xml = await download(page.getByRole('button', { name: 'Download XML' }))
  for (const part of ['Bouilloire', 'InvoiceCurrencyCode>CHF', 'GrandTotalAmount>49.60', 'TaxCurrencyCode>EUR']) assert.ok(xml.includes(part), part)
  assert.deepEqual(complaints, [])
  await leave()
})
