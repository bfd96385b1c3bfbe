// The shop in German: a purchase, error messages, language markup and saved preferences.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { ADDRESS, becomeCustomer, fillCart } from '../../shopper.js'
import { caller, logInAsOperator, poison } from '../support/operator.js'
import { load } from '../support/settled.js'
import { openShop, visitor } from '../support/shop.js'

let shop
before(async () => (shop = await openShop({ shared: true })))
after(() => shop?.close())

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()
const speaks = (page, language) => page.waitForFunction((expected) => document.documentElement.lang === expected, language)
const titled = (page, title) => page.waitForFunction((expected) => document.title === expected, title)
const isDark = (page) => page.evaluate(() => globalThis.document.documentElement.classList.contains('dark'))

test('a browser set to German buys in German', async () => {
  const { page, complaints, leave } = await visitor(shop, { locale: 'de-DE' })
  await fillCart(page, { token: await becomeCustomer(page) })
  await page.goto('/checkout')
  await heading(page, 'Kasse')
  await speaks(page, 'de')
  await page.getByRole('button', { name: /^Zahlungspflichtig bestellen/ }).click()
  await page.getByLabel('Vor- und Nachname').and(page.locator('[aria-invalid="true"]')).waitFor()
  await page.getByLabel('Vor- und Nachname').fill(ADDRESS.fullName)
  await page.getByLabel('Straße und Hausnummer').fill(ADDRESS.line1)
  await page.getByLabel('PLZ').fill(ADDRESS.postalCode)
  await page.getByRole('textbox', { name: 'Ort' }).fill(ADDRESS.city)
  assert.equal(await page.getByRole('combobox', { name: 'Land' }).locator('option:checked').textContent(), 'Deutschland')
  await page.getByRole('radio', { name: 'Visa mit Endziffern 4242' }).click()
  await page.getByRole('button', { name: /^Zahlungspflichtig bestellen, \d+,\d\d\s€$/ }).click()
  await heading(page, 'Bestellung bestätigt')
  await page.getByText('Bestellverlauf').click()
  assert.deepEqual(complaints, [])
  await leave()
})

test('catalogue text is marked as English only on German pages', async () => {
  const { page, leave } = await visitor(shop, { locale: 'de-DE' })
  await page.goto('/products?q=kabinett')
  await page.getByRole('main').getByRole('article').first().waitFor()
  const unmarked = () => page.getByRole('main').getByRole('heading', { level: 3 }).and(page.locator(':not([lang])')).count()
  assert.equal(await unmarked(), 0)
  await page.getByRole('main').getByRole('link', { name: /Kabinett/ }).first().click()
  await page.locator('h1[lang=en]').waitFor()
  await page.getByRole('button', { name: 'English' }).click()
  await page.locator('h1:not([lang])').waitFor()
  assert.equal(await page.locator('main [lang], footer [lang]').count(), 0)
  await leave()
})

test('a German search term finds a category with an English name', async () => {
  const { page, leave } = await visitor(shop, { locale: 'de-DE' })
  await page.goto('/cart')
  await page.getByRole('combobox').pressSequentially('rotwein')
  await page.getByRole('option', { name: /Wein$/ }).click()
  await heading(page, 'Wein')
  await page.goto('/products?q=rotwein')
  await page.getByRole('main').getByRole('paragraph').getByRole('link', { name: 'Wein', exact: true }).click()
  await heading(page, 'Wein')
  await leave()
})

test('the demo’s categories have German names', async () => {
  const { page, leave } = await visitor(shop, { locale: 'de-DE' })
  await page.goto('/cart')
  const departments = page.getByRole('navigation', { name: 'Kategorien' })
  await departments.getByRole('link', { name: /^Kaffee/ }).first().click()
  await heading(page, 'Kaffee')
  await titled(page, 'Kaffee · Prost')
  await page.getByText('Bohnen von Farmen, die wir beim Namen kennen').waitFor()
  assert.equal(await page.locator('nav [lang], footer [lang]').count(), 0)
  await page.getByRole('button', { name: 'English' }).click()
  await heading(page, 'Coffee')
  await leave()
})

test('the console marks catalogue text as English', async () => {
  const { page, leave } = await visitor(shop, { locale: 'de-DE' })
  await logInAsOperator(page, '/console/products?q=kabinett')
  const table = page.getByRole('table', { name: 'Produkte' })
  await table.locator('a[lang=en]').first().waitFor()
  await table.locator('a[lang=en]').first().click()
  const name = await page.locator('h1[lang=en]').innerText()
  await page.getByRole('button', { name: 'Weitere Aktionen' }).first().click()
  await page.getByRole('menuitem', { name: 'Löschen', exact: true }).click()
  const question = page.getByRole('dialog', { name: `„${name}“ löschen?` })
  assert.equal(await question.getByRole('heading').locator('[lang=en]').innerText(), name)
  await leave()
})

test('the console marks error texts from services as English', async () => {
  const { eventId } = await poison(await caller(shop, 'admin@prost.example', 'admin-password'))
  const { page, leave } = await visitor(shop, { locale: 'de-DE' })
  const inEnglish = page.locator('[lang=en]').filter({ hasText: 'malformed payload' }).filter({ visible: true })
  await logInAsOperator(page, `/console/find?q=${eventId}`)
  await heading(page, `Ergebnisse für „${eventId}“`)
  await inEnglish.first().waitFor()
  await page.goto(`/console/messages/dead?about=${eventId}`)
  await inEnglish.first().waitFor()
  await page.getByRole('row').nth(1).getByRole('link').click()
  await page.getByRole('region', { name: 'Nachricht' }).waitFor()
  await inEnglish.first().waitFor()
  await leave()
})

test('filter labels and errors are in German', async () => {
  const { page, leave } = await visitor(shop, { locale: 'de-DE' })
  await load(page, '/products?q=kabinett&max=500')
  await page.getByRole('button', { name: 'Entfernen: „kabinett“' }).waitFor()
  await page.getByRole('button', { name: /^Entfernen: bis 500,00\s€$/ }).waitFor()
  await page.route('**/graphql', (route) => {
    if (!route.request().postData()?.includes('mutation AddToCart')) return route.continue()
    const refusal = { __typename: 'UserError', code: 'CART_FULL', field: null, message: 'a cart holds at most 100 products' }
    return route.fulfill({ json: { data: { addToCart: { __typename: 'CartPayload', cart: null, userErrors: [refusal] } } } })
  })
  await page.getByRole('main').getByRole('link', { name: /Kabinett/ }).first().click()
  await page.getByRole('button', { name: 'In den Warenkorb' }).first().click()
  await page.getByRole('alert').getByText('Der Warenkorb fasst höchstens 100').waitFor()
  await leave()
})

test('the chosen language and theme survive a reload', async () => {
  const { page, leave } = await visitor(shop, { locale: 'de-DE' })
  await page.goto('/collections')
  await titled(page, 'Kategorien · Prost')
  await page.getByRole('button', { name: 'English' }).click()
  await titled(page, 'Categories · Prost')
  await page.getByRole('button', { name: 'Deutsch' }).waitFor()
  await page.getByRole('button', { name: 'Switch to dark mode' }).click()
  await page.getByRole('button', { name: 'Switch to light mode' }).waitFor()
  await page.reload()
  await page.getByRole('button', { name: 'Switch to light mode' }).waitFor()
  await speaks(page, 'en')
  assert.equal(await isDark(page), true)
  await leave()
})
