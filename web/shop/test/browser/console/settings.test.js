// The shop settings in the console, and the storefront that follows them. The tests build on each other.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { anyProduct, buy } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { caller, visitConsole } from '../support/operator.js'
import { load } from '../support/settled.js'
import { DEVICES, openShop, visitor } from '../support/shop.js'

const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==',
  'base64',
)

let shop, operator
before(async () => {
  shop = await openShop()
  operator = await caller(shop, 'admin@prost.example', 'admin-password')
})
after(() => shop?.close())

async function update(input) {
  const { updateShop } = await operator('mutation ($input: UpdateShopInput!) { updateShop(input: $input) { userErrors { message } } }', { input })
  assert.deepEqual(updateShop.userErrors, [])
}

test('settings are saved after a field error and a concurrent change', () =>
  visitConsole(shop, '/console/settings/general', async (page) => {
    const save = () => page.getByRole('button', { name: 'Save', exact: true }).click()
    await page.getByLabel('Shop name').fill('Acme <b>Outfitters')
    await page.getByLabel('Legal name').fill('Acme LLC')

    await page.getByLabel('Contact email').fill('nobody')
    await save()
    await page.getByText('Enter a valid email address.').waitFor()
    await page.getByLabel('Contact email').fill('hello@acme.example')

    await update({ seller: { city: 'Portland' } })
    await save()
    await page.getByText('Someone else has changed the settings.').waitFor()
    await page.waitForFunction(() => document.querySelector('[name="seller.city"]').value === 'Portland')
    await save()
    await page.getByText('All changes saved').waitFor()
    await page.getByRole('banner').getByText('Acme <b>Outfitters').waitFor()

    await page.getByRole('main').getByRole('link', { name: 'Settings', exact: true }).click()
    await page.getByLabel('Find a setting').fill('default language')
    await page.getByRole('link', { name: 'Languages', exact: true }).click()
    await page.getByRole('checkbox', { name: 'German' }).uncheck()
    await save()
    await page.getByText('All changes saved').waitFor()
  }))

test('the storefront follows the settings, with a readable accent colour in both themes', async () => {
  const { page, complaints, leave } = await visitor(shop, { device: 'phone', locale: 'de-DE' })
  const featured = await anyProduct(page)
  const upload = 'mutation ($input: UploadPictureInput!) { uploadPicture(input: $input) { url } }'
  const { uploadPicture } = await operator(upload, { input: { contentBase64: PIXEL.toString('base64'), contentType: 'image/png' } })
  await update({ logoUrl: uploadPicture.url, accentColor: '#ffee00', theme: { colors: null, darkColors: null } })
  await update({ home: { headline: 'Gear for the trail', featuredProductIds: [featured.id] } })
  await load(page, '/')
  await page.getByRole('heading', { level: 1, name: 'Gear for the trail' }).waitFor()
  assert.equal(await page.title(), 'Gear for the trail · Acme <b>Outfitters')
  assert.equal(await page.locator('html').getAttribute('lang'), 'en')
  const icon = await fetch(shop.origin + (await page.locator('link[rel=icon]').getAttribute('href')))
  assert.match(`${icon.status} ${new URL(icon.url).pathname}`, /^200 \/pictures\//)
  await page.getByText('Test mode: card payments').waitFor()
  await page.locator('section', { has: page.getByRole('heading', { name: 'Featured', exact: true }) }).getByRole('link', { name: featured.name }).waitFor()
  await page.getByRole('contentinfo').getByText('Acme LLC').waitFor()
  assert.equal(await page.getByRole('button', { name: 'Deutsch' }).count(), 0)
  await assertAccessible(page)

  await page.emulateMedia({ colorScheme: 'dark' })
  await page.locator('html.dark').waitFor()
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).getPropertyValue('--ui-primary')), '#ffee00')
  await assertAccessible(page)
  await leave()
  assert.deepEqual(complaints, [])
})

test('a menu with two levels works in the drawer and by keyboard, and only the chosen fonts load', async () => {
  const links = [{ title: 'Everything', url: '/collections/all' }, { title: 'Our roast', url: '/collections/coffee/products/sunday-roast' }]
  const input = { handle: 'main', items: [{ title: 'Drinks', url: '/collections', items: links }] }
  await operator('mutation ($input: SaveMenuInput!) { saveMenu(input: $input) { userErrors { message } } }', { input })
  await update({ theme: { fonts: 'ELEGANT' } })
  const { page, complaints, leave } = await visitor(shop, { device: 'phone' })
  await load(page, '/collections')
  const fonts = await page.evaluate(() => [...document.fonts].filter(({ status }) => status !== 'unloaded').map(({ family }) => family))
  assert.deepEqual(fonts, ['Playfair Display', 'Jost'])

  await page.getByRole('button', { name: 'Menu' }).click()
  const drinks = page.getByRole('button', { name: 'Drinks' })
  await drinks.click()
  await assertAccessible(page)
  await page.getByRole('link', { name: 'Our roast' }).click()
  await page.getByRole('heading', { level: 1, name: 'Sunday Roast' }).waitFor()

  await page.setViewportSize(DEVICES.desktop.viewport)
  await drinks.press('Enter')
  await assertAccessible(page)
  for (const key of ['Tab', 'Escape', 'Enter', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key)
  await page.waitForURL('/products')
  assert.equal(await drinks.getAttribute('aria-expanded'), 'false')
  await leave()
  assert.deepEqual(complaints, [])
})

test('outside the demo, shoppers see an ordinary order status and nothing of the demo', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await buy(page)
  await update({ live: true, home: { headline: '' } })

  await load(page, page.url())
  await page.getByRole('listitem').getByText('Order placed').waitFor()
  assert.doesNotMatch(await page.locator('main').innerText(), /Order timeline|Items reserved|after \d/)
  await assertAccessible(page)

  await load(page, '/')
  await page.getByRole('heading', { level: 1, name: 'Acme <b>Outfitters' }).waitFor()
  await page.getByRole('contentinfo').waitFor()
  assert.doesNotMatch(await page.locator('body').innerText(), /Prost|Demo shop|Simulate failures|For the evening|About us/)
  await load(page, '/break-it')
  await page.getByRole('heading', { level: 1, name: 'Page not found' }).waitFor()
  await leave()
  assert.deepEqual(complaints, [])
})
