// What the gateway serves before any script runs: the first screen, the sitemap and the product feed.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { firstPages } from '../../routes.js'
import { assertSwapIsUnseen, openFirstScreen } from '../support/firstScreen.js'
import { load } from '../support/settled.js'
import { LOOKS, openShop, sample, visitor } from '../support/shop.js'

let shop
before(async () => (shop = await openShop({ shared: true })))
after(() => shop?.close())

const COFFEE = '/products/sunday-roast'
const NOWHERE = '01a1f86a-0000-7000-8000-000000000000'
const JSON_LD = 'script[type="application/ld+json"]'

const get = (path, headers) => fetch(shop.origin + path, { headers })
const canonical = (page) => page.locator('link[rel="canonical"]').getAttribute('href')

/** Parses an XML document with the browser's parser, and returns the text of each element with this name. */
async function textsOf(page, path, name) {
  const response = await get(path)
  assert.equal(response.status, 200, path)
  return page.evaluate(
    ([xml, tag]) => {
      const parsed = new DOMParser().parseFromString(xml, 'application/xml')
      if (parsed.querySelector('parsererror')) throw new Error(parsed.querySelector('parsererror').textContent)
      return [...parsed.getElementsByTagName(tag)].map((element) => element.textContent)
    },
    [await response.text(), name],
  )
}

test('without JavaScript, links lead from the home page to a category, and a product describes itself', async () => {
  const context = await shop.browser.newContext({ baseURL: shop.origin, javaScriptEnabled: false })
  const page = await context.newPage()
  await page.goto('/')
  assert.equal(await canonical(page), `${shop.origin}/`)
  const link = page.locator('a[href^="/collections/"]').first()
  const [name, path] = [await link.textContent(), await link.getAttribute('href')]
  await page.goto(path)
  assert.equal(await page.title(), `${name} · Prost`)
  assert.equal(await canonical(page), shop.origin + path)
  assert.ok((await page.locator('main a[href^="/products/"]').count()) > 0)

  await page.goto(COFFEE)
  assert.ok(await page.getByRole('heading', { level: 1, name: 'Sunday Roast' }).isVisible())
  assert.equal(await page.locator('meta[property="og:title"]').getAttribute('content'), 'Sunday Roast')
  const { hasVariant } = JSON.parse(await page.locator(JSON_LD).textContent())
  await page.goto(`/products/${new URL(hasVariant[1].offers.url).searchParams.get('variant')}`)
  assert.equal(await canonical(page), shop.origin + COFFEE)
  await context.close()
})

test('any client gets a public page, and 404 for one that does not exist', async () => {
  const found = await get(COFFEE, { accept: '*/*' })
  assert.deepEqual([found.status, found.headers.get('content-encoding')], [200, 'gzip'])
  assert.equal((await get(COFFEE, { 'if-none-match': found.headers.get('etag') })).status, 304)
  for (const path of ['/products/no-such-product', `/products/${NOWHERE}`, `/products?category=${NOWHERE}`, '/pages/no-such-page']) {
    const missing = await get(path, { accept: '*/*' })
    assert.deepEqual([missing.status, missing.headers.get('content-type')], [404, 'text/html; charset=utf-8'], path)
  }
})

test('the app replaces the served content, and leaves no duplicate or outdated tags', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await load(page, COFFEE)
  for (const selector of ['h1', JSON_LD, 'link[rel="canonical"]']) assert.equal(await page.locator(selector).count(), 1, selector)
  await page.locator('header a[href="/"]').first().click()
  await page.locator('link[rel="canonical"]').waitFor({ state: 'detached' })
  assert.deepEqual(complaints, [])
  await leave()
})

for (const look of sample(LOOKS, 1)) {
  test(`on a ${look.device}, the app looks like the first screen that it replaces`, async () => {
    const { page, complaints, leave } = await visitor(shop, { ...look, fresh: true })
    for (const path of [...Object.values(firstPages), '/products']) await assertSwapIsUnseen(page, path)
    assert.deepEqual(complaints, [])
    await leave()
  })
}

test('taps before the scripts have loaded add the chosen variant once', async () => {
  const { page, complaints, leave } = await visitor(shop, { device: 'phone', fresh: true })
  const start = await openFirstScreen(page, COFFEE)
  await page.getByRole('main').getByText('€9.90').first().waitFor()
  await page.getByRole('radio', { name: '500 g' }).tap()
  assert.equal(await page.getByText('€9.90').filter({ visible: true }).count(), 0)
  const add = page.getByRole('button', { name: 'Add to cart' }).first()
  await add.tap()
  await add.tap({ force: true })
  await start()
  const cart = page.getByRole('dialog', { name: 'Your cart' })
  await cart.getByText('500 g / Whole bean').first().waitFor()
  await cart.getByText('1 item', { exact: true }).waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})

test('the first screen shows no products for a filtered list', async () => {
  const { page, leave } = await visitor(shop, { fresh: true })
  await openFirstScreen(page, '/collections/wine?max=10')
  await page.getByRole('heading', { level: 1, name: 'Wine' }).waitFor()
  assert.equal(await page.getByRole('article').count(), 0)
  await leave()
})

test('robots.txt names the sitemap, and the sitemap and the feed list the catalogue', async () => {
  const { page, leave } = await visitor(shop)
  assert.ok((await (await get('/robots.txt')).text()).includes(`\nSitemap: ${shop.origin}/sitemap.xml\n`))
  const urls = await textsOf(page, '/sitemap.xml', 'loc')
  assert.equal(urls.filter((url) => url === shop.origin + COFFEE).length, 1)
  const links = await textsOf(page, '/feeds/google.xml', 'g:link')
  assert.equal(new Set(links).size, links.length)
  assert.deepEqual(new Set(links.map((link) => link.split('?')[0])), new Set(urls.filter((url) => url.includes('/products/'))))
  await leave()
})
