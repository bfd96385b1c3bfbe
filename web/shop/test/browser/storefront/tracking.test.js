// Consent, tags and a campaign's link. Every request to a provider is answered here.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { adminToken, anyProduct, ask, enterDetails } from '../../shopper.js'
import { load } from '../support/settled.js'
import { openShop, visitor } from '../support/shop.js'

const SETUP = `mutation {
  updateShop(input: { tracking: { googleAnalyticsId: "G-TEST", googleAdsId: "AW-1/buy", metaPixelId: "2", plausibleDomain: "shop.example" } }) { __typename }
  createDiscount(input: { target: ORDER, percent: "10", code: "ADVERT" }) { __typename }
}`

let shop
before(async () => {
  shop = await openShop()
})
after(() => shop?.close())

test('tags wait for consent, count a purchase once, and never meet staff', async () => {
  const { page, complaints, leave } = await visitor(shop, { device: 'phone', fresh: true })
  const plausible = []
  const scripts = []
  await page.route(/^https:/, (route, request) => {
    if (request.method() === 'POST') plausible.push(request.postDataJSON().name)
    else scripts.push(new URL(request.url()).host)
    return route.fulfill({ contentType: 'text/javascript', body: '', headers: { 'Access-Control-Allow-Origin': '*' } })
  })
  const press = (name) => page.getByRole('button', { name }).first().click()
  const google = () => page.evaluate(() => globalThis.dataLayer?.filter(([kind]) => kind === 'event').map(([, name, more]) => ({ name, ...more })))
  await ask(page, SETUP, {}, await adminToken(page))

  await page.goto(`/discount/ADVERT?redirect=/products/${(await anyProduct(page)).id}`)
  await press('Reject all')
  await press('Cookie settings')
  assert.deepEqual(scripts, [])
  await page.locator('.pm').getByRole('button', { name: 'Accept all' }).click()
  await press('Add to cart')
  await page.getByText('Code ADVERT').waitFor()
  await page.getByRole('dialog').getByRole('link', { name: 'Check out' }).click()
  await page.getByRole('textbox', { name: 'Email' }).fill('ada@prost.example')
  await enterDetails(page)
  await press(/^Pay now/)
  await page.waitForFunction(() => globalThis.fbq.queue.some(([, name]) => name === 'Purchase'))
  await page.getByText('ada@prost.example', { exact: true }).waitFor()

  const events = await google()
  const analytics = events.filter(({ send_to }) => send_to === 'G-TEST')
  assert.deepEqual(analytics.map(({ name }) => name), ['view_item', 'add_to_cart', 'begin_checkout', 'add_payment_info', 'purchase'])
  assert.ok(Math.abs(events.find(({ send_to }) => send_to === 'AW-1/buy').value - analytics[0].value * 0.9) < 0.02)
  assert.deepEqual(scripts.sort(), ['connect.facebook.net', 'www.googletagmanager.com'])
  await load(page, page.url())
  await page.waitForFunction(() => globalThis.dataLayer)
  assert.deepEqual(await google(), [])
  assert.equal(plausible.filter((name) => name === 'Purchase').length, 1)

  // A page with a password field gets a document of its own.
  await Promise.all([page.waitForEvent('load'), page.locator('footer a[href="/account"]').click()])
  assert.equal(await google(), undefined)
  await load(page, '/login')
  await page.getByLabel('Email').fill('admin@prost.example')
  await page.getByLabel('Password').fill('admin-password')
  await page.keyboard.press('Enter')
  await page.waitForURL(`${shop.origin}/`)
  await load(page, '/products')
  assert.equal(await google(), undefined)
  assert.deepEqual(complaints.filter((text) => !text.startsWith('asked for https:')), [])
  await leave()
})
