// A trade customer changes language and currency, and buys at a quantity price with reverse charge.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { after, before, test } from 'node:test'
import { ask, becomeCustomer, enterDetails } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { openFirstScreen } from '../support/firstScreen.js'
import { caller } from '../support/operator.js'
import { openShop, visitor } from '../support/shop.js'

const SELLER = { company: 'Tee GmbH', line1: 'Torstraße 1', postalCode: '10119', city: 'Berlin', countryCode: 'DE', vatId: 'DE123456789' }

const vies = createServer((_, response) => response.end('{"valid":true}'))
let shop, admin

async function mutate(name, input, fields = '') {
  const type = `${name[0].toUpperCase()}${name.slice(1)}Input`
  const payload = (await admin(`mutation ($input: ${type}!) { ${name}(input: $input) { ${fields} userErrors { message } } }`, { input }))[name]
  assert.deepEqual(payload.userErrors, [])
  return payload
}

before(async () => {
  await once(vies.listen(0, '127.0.0.1'), 'listening')
  shop = await openShop({ settings: { CART_VIES_URL: `http://127.0.0.1:${vies.address().port}` } })
  admin = await caller(shop, 'admin@prost.example', 'admin-password')
  await mutate('updateShop', { seller: SELLER, reverseCharge: true, languages: ['en', 'de', 'fr'] })
  const samovar = { name: 'Samovar', sku: 'SAMOVAR', price: { amount: '120.00', currencyCode: 'EUR' }, stockQuantity: 50 }
  const { product } = await mutate('createProduct', samovar, 'product { groupId }')
  await mutate('setTranslation', { id: product.groupId, language: 'fr', name: 'Samovar russe' })
  await mutate('createPriceList', { name: 'Francs', currencyCode: 'CHF', countryCodes: ['CH'], exchangeRate: '0.9' })
  for (const [currencyCode, countryCodes] of Object.entries({ EUR: ['DE', 'FR'], CHF: ['CH'] })) {
    await mutate('setDestinations', { countryCodes, shipping: { amount: '6.00', currencyCode }, taxPercent: '20', taxIncluded: true })
  }
})
after(async () => {
  await shop?.close()
  vies.close()
})

test('the cart follows the selector and the shipping country, and a VAT ID removes the tax', async () => {
  const { page, complaints, leave } = await visitor(shop)
  const shows = (text) => page.getByRole('main').getByText(text).filter({ visible: true }).first().waitFor()
  const button = (name) => page.getByRole('button', { name }).first()
  const { me } = await ask(page, '{ me { id } }', {}, await becomeCustomer(page))
  const { customerGroup } = await mutate('createCustomerGroup', { name: 'Trade', showNetPrices: true }, 'customerGroup { id }')
  await mutate('setCustomerGroup', { accountId: me.id, groupId: customerGroup.id })
  await mutate('createPriceList', { name: 'Pairs', currencyCode: 'EUR', customerGroupId: customerGroup.id, minQuantity: 2, percentOff: '10' })

  await page.goto('/fr/products/samovar')
  await shows('Samovar russe')
  await page.getByRole('combobox', { name: 'Langue' }).selectOption('English')
  await shows('€100.00 excl. tax')
  await page.getByRole('row', { name: '2 or more €90.00 excl. tax' }).waitFor()
  await page.getByRole('spinbutton').fill('2')
  await button('Add to cart').click()
  await page.getByRole('dialog').getByRole('link', { name: 'View cart' }).click()
  await shows('€216.00')
  assert.equal(await page.locator('main .text-warning').count(), 0)

  await button('Country and currency').click()
  await page.getByRole('combobox', { name: 'Country' }).selectOption('Switzerland')
  await assertAccessible(page)
  await button('Save').click()
  await shows(/CHF\s216.00/)
  await page.getByRole('link', { name: 'Check out' }).click()
  await button(/^Pay now.*CHF\s222.00/).waitFor()
  await page.getByRole('combobox', { name: 'Country' }).selectOption('France')
  await shows('Prices for this country are in EUR.')
  await enterDetails(page)

  await page.getByLabel('VAT ID').fill('fr 40303265045')
  await button(/^Pay now.*€222.00/).click()
  await shows('Select Check, or clear the VAT ID.')
  await button(/^Check$/).click()
  await shows('We charge no VAT')
  assert.equal(await page.locator('[aria-invalid=true]').count(), 0)
  await page.getByRole('region', { name: 'Order summary' }).getByRole('listitem').getByText('€180.00').waitFor()
  await assertAccessible(page)
  await button(/^Pay now.*€185.00/).click()
  for (const text of ['Order confirmed', 'VAT (reverse charge)', 'Your VAT ID: FR40303265045']) await shows(text)
  assert.deepEqual(complaints, [])
  await leave()
})

/** Runs in the page: records each frame that shows the anonymous price. */
function watchPrice() {
  globalThis.sightings = 0
  requestAnimationFrame(function check() {
    if (/€120\.00|120\.00 EUR/.test(document.body?.innerText)) globalThis.sightings++
    requestAnimationFrame(check)
  })
}

test('a shopper with another currency or a customer group never sees the anonymous price', async () => {
  async function visit(locale, prepare, price) {
    const { page, leave } = await visitor(shop, { locale, fresh: true })
    await prepare(page)
    await page.addInitScript(watchPrice)
    await (await openFirstScreen(page, '/products/samovar'))()
    await page.getByRole('main').getByText(price).first().waitFor()
    return page.evaluate(() => globalThis.sightings).finally(leave)
  }
  async function joinGroup(page) {
    const { me } = await ask(page, '{ me { id } }', {}, await becomeCustomer(page))
    const { customerGroup } = await mutate('createCustomerGroup', { name: 'Club' }, 'customerGroup { id }')
    await mutate('setCustomerGroup', { accountId: me.id, groupId: customerGroup.id })
    await mutate('createPriceList', { name: 'Club', currencyCode: 'EUR', customerGroupId: customerGroup.id, percentOff: '50' })
    await page.goto('/account')
    await page.getByRole('button', { name: 'Delete account' }).waitFor()
  }
  assert.ok((await visit('en-GB', () => undefined, '€120.00')) > 0)
  assert.equal(await visit('en-CH', () => undefined, /CHF\s108.00/), 0)
  assert.equal(await visit('en-GB', joinGroup, '€60.00'), 0)
})
