// Searching, browsing and adding to the cart.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { fillCart } from '../../shopper.js'
import { focusIsOn } from '../support/keys.js'
import { load, settled } from '../support/settled.js'
import { openShop, visitor } from '../support/shop.js'

let shop
before(async () => (shop = await openShop({ shared: true })))
after(() => shop?.close())

/** Runs in the page: whether products are listed, and none costs more than `most`. */
function areAllUpTo(most) {
  const prices = [...document.querySelectorAll('main article')].map((card) => Number(/€([\d.]+)/.exec(card.textContent)[1]))
  return prices.length > 0 && prices.every((price) => price <= most)
}

test('on a phone, search suggests products, which the keyboard selects', async () => {
  const { page, complaints, leave } = await visitor(shop, { device: 'phone' })
  await load(page, '/')
  const field = page.getByRole('combobox')
  await field.pressSequentially('reisling kab')
  const option = page.getByRole('option', { name: /Riesling Kabinett/ })
  await option.waitFor()
  await field.press('ArrowDown')
  assert.equal(await page.getByRole('option', { selected: true }).count(), 1)
  await field.press('Escape')
  assert.equal(await field.getAttribute('aria-expanded'), 'false')
  await field.press('ArrowDown')
  await field.press('Enter')
  await page.getByRole('heading', { level: 1, name: /Riesling Kabinett/ }).waitFor()
  assert.match(page.url(), /\/products\/[a-z0-9-]*kabinett[a-z0-9-]*$/)
  assert.deepEqual(complaints, [])
  await leave()
})

test('category and price filters narrow the list and stay in the URL', async () => {
  const { page, leave } = await visitor(shop)
  await load(page, '/products')
  const departments = page.getByRole('navigation', { name: 'Category', exact: true })
  const wine = departments.getByRole('link', { name: /^Wine/ })
  await wine.click()
  await departments.waitFor({ state: 'detached' })
  await settled(page)
  const count = parseInt(await page.getByText(/^\d+ products$/).innerText(), 10)
  assert.equal(await page.title(), 'Wine · Prost')
  await page.getByRole('button', { name: 'Filter' }).click()
  await page.getByRole('textbox', { name: 'To' }).fill('15')
  await page.getByRole('button', { name: 'Show results' }).click()
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await page.waitForURL(/max=15/)
  await page.waitForFunction(areAllUpTo, 15)
  const cheap = await page.getByText(/^\d+ products?$/).innerText()
  assert.ok(parseInt(cheap, 10) < count, `${cheap} of ${count}`)
  assert.equal(await page.getByRole('main').getByRole('article').count(), Math.min(parseInt(cheap, 10), 24))
  assert.equal(await page.title(), 'Wine · Prost')
  await page.reload()
  await settled(page)
  await page.getByText(cheap, { exact: true }).waitFor()
  await page.waitForFunction(areAllUpTo, 15)
  await page.getByRole('button', { name: /^Remove: up to/ }).click()
  await page.getByText(`${count} products`).waitFor()
  assert.doesNotMatch(page.url(), /max=/)
  await leave()
})

test('a product page has a gallery to swipe and zoom, has structured data, and adds to the cart', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await load(page, '/products?q=kabinett')
  await page.getByRole('link', { name: /Kabinett/ }).first().click()
  const picture = page.getByRole('img', { name: /image 1 of 3/ })
  await picture.waitFor()
  await settled(page)
  // Unlike a click, Playwright does not repeat a wheel event that a busy browser drops.
  const second = page.getByRole('img', { name: /image 2 of 3/ })
  for (let swipes = 0; swipes < 3 && !(await second.isVisible()); swipes++) {
    await picture.hover()
    await page.mouse.wheel(500, 0)
    await second.waitFor({ timeout: 10_000 }).catch(() => undefined)
  }
  await second.click()
  await page.getByRole('dialog').getByRole('button', { name: 'Next image' }).click()
  await page.keyboard.press('Escape')
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await page.getByRole('img', { name: /image 3 of 3/ }).waitFor()

  const described = JSON.parse(await page.locator('script[type="application/ld+json"]').textContent())
  assert.equal(described['@type'], 'Product')
  assert.match(described.offers.price, /^\d+\.\d\d$/)

  await page.getByRole('spinbutton', { name: 'Quantity' }).press('ArrowUp')
  await page.getByRole('button', { name: 'Add to cart' }).first().click()
  await page.getByText(/In your cart: 2 ×/).waitFor()

  // Back closes the cart before it leaves the page.
  const cart = page.getByRole('dialog', { name: 'Your cart' })
  await cart.waitFor()
  await page.goBack()
  await cart.waitFor({ state: 'detached' })
  assert.match(page.url(), /\/products\/[a-z0-9-]*kabinett[a-z0-9-]*$/)
  await page.goBack()
  await page.waitForURL('**/products?q=kabinett')
  assert.deepEqual(complaints, [])
  await leave()
})

test('the cart works when the browser blocks storage', async () => {
  const { page, complaints, leave } = await visitor(shop, { fresh: true })
  await page.addInitScript(() => {
    const get = () => {
      throw new globalThis.DOMException('storage is blocked', 'SecurityError')
    }
    for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(globalThis, name, { configurable: true, get })
  })
  await page.goto('/products?q=kabinett')
  await page.getByRole('main').getByRole('link', { name: /Kabinett/ }).first().click()
  await page.getByRole('button', { name: 'Add to cart' }).first().click()
  await page.getByRole('dialog', { name: 'Your cart' }).getByText('1 item').waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})

test('the list is paged, sorted and filtered by stock', async () => {
  const { page, leave } = await visitor(shop)
  const names = () => page.getByRole('main').getByRole('heading', { level: 3 }).allTextContents()
  const sorted = (list) => [...list].sort((a, b) => a.localeCompare(b, 'en'))
  const shows = async (count) => page.waitForFunction((n) => document.querySelectorAll('main article').length === n, count)
  await load(page, '/products?sort=name')
  await shows(24)
  const first = await names()
  assert.deepEqual(first, sorted(first))
  await page.getByRole('link', { name: 'Next page' }).click()
  await page.waitForURL(/after=/)
  await page.getByRole('heading', { level: 3, name: first[0], exact: true }).waitFor({ state: 'detached' })
  const second = await names()
  assert.equal(second.filter((name) => first.includes(name)).length, 0)
  assert.equal(await page.evaluate(() => window.scrollY), 0, 'paging scrolls to the top')

  // The previous page is known after a reload, but not after arriving by link.
  await page.reload()
  await page.getByRole('link', { name: 'Previous page' }).click()
  await page.getByRole('heading', { level: 3, name: first[0], exact: true }).waitFor()
  assert.equal(await page.getByRole('link', { name: 'Previous page' }).count(), 0)
  await page.goBack()
  await page.getByRole('heading', { level: 3, name: second[0], exact: true }).waitFor()
  await page.goto(page.url().replace('/products?', '/products?utm=link&'))
  await page.getByRole('link', { name: 'First page' }).waitFor()
  assert.equal(await page.getByRole('link', { name: 'Previous page' }).count(), 0)
  await page.getByRole('link', { name: 'First page' }).click()
  await page.getByRole('heading', { level: 3, name: first[0], exact: true }).waitFor()

  await page.getByRole('combobox', { name: 'Sort' }).selectOption('PRICE_ASC')
  await page.waitForURL(/sort=price_asc/)
  await page.waitForFunction(() => {
    const cards = [...document.querySelectorAll('main article')]
    const prices = cards.map((card) => Number(/€([\d.]+)/.exec(card.textContent)[1]))
    return prices.length === 24 && prices.every((price, index) => index === 0 || prices[index - 1] <= price)
  })

  await page.getByRole('button', { name: 'Filter' }).click()
  const inStock = page.getByRole('checkbox', { name: /^In stock/ })
  const [, count] = /(\d+)/.exec(await inStock.evaluate((box) => box.labels[0].textContent))
  await inStock.click()
  await page.waitForURL(/stock=in/)
  await page.locator('main').getByText(`${count} products`).first().waitFor()
  await leave()
})

test('a new category or search scrolls to the top and focuses the heading', async () => {
  const { page, leave } = await visitor(shop, { device: 'phone' })
  await load(page, '/products')
  const begins = async (name) => {
    const heading = page.getByRole('heading', { level: 1, name })
    await heading.waitFor()
    await focusIsOn(page, heading)
    await page.waitForFunction(() => window.scrollY === 0)
  }
  await page.getByRole('contentinfo').getByRole('link', { name: 'Coffee', exact: true }).click()
  await begins('Coffee')
  await page.evaluate(() => window.scrollTo(0, 600))
  await page.getByRole('combobox', { name: 'Search' }).fill('kabinett')
  await page.keyboard.press('Enter')
  await begins(/kabinett/)
  await leave()
})

test('a long word makes no page wider than a phone', async () => {
  const { page, leave } = await visitor(shop, { device: 'phone' })
  const word = 'W'.repeat(60)
  const isTooWide = () => document.documentElement.scrollWidth > document.documentElement.clientWidth
  const assertFits = async (name) => assert.equal(await page.evaluate(isTooWide), false, name)
  await load(page, `/products?q=${word}`)
  await page.getByRole('heading', { level: 1, name: word }).waitFor()
  await assertFits('a search')

  // Simulates a product with that name.
  const rename = (name) => name.evaluate((element, text) => (element.textContent = text), word)
  await load(page, '/products?q=kabinett')
  await page.getByRole('main').getByRole('link', { name: /Kabinett/ }).first().click()
  await rename(page.getByRole('heading', { level: 1, name: /Kabinett/ }))
  await assertFits('a product')

  await fillCart(page)
  await load(page, '/cart')
  await rename(page.getByRole('main').getByRole('listitem').getByRole('link'))
  await assertFits('the cart')
  await leave()
})

test('every image on the home page loads', async () => {
  const { page, leave } = await visitor(shop)
  await load(page, '/')
  await page.getByRole('heading', { level: 2 }).first().waitFor()
  await page.evaluate(() => document.querySelectorAll('img').forEach((image) => (image.loading = 'eager')))
  const shown = async () => page.evaluate(() => [...document.images].map(({ src, naturalWidth }) => ({ src, naturalWidth })))
  await page.waitForFunction(() => [...document.images].every(({ complete }) => complete))
  const images = await shown()
  assert.ok(images.length > 10, `${images.length} pictures`)
  assert.deepEqual(images.filter(({ naturalWidth }) => naturalWidth === 0), [])
  await leave()
})

test('on a phone, the add-to-cart button stays visible while scrolling', async () => {
  const { page, leave } = await visitor(shop, { device: 'phone' })
  await load(page, '/products?q=kabinett')
  await page.getByRole('link', { name: /Kabinett/ }).first().click()
  await page.getByRole('heading', { name: 'You may also like' }).waitFor()
  await page.evaluate(() => window.scrollTo(0, document.body.scrollHeight))
  const reachable = page.locator('form .fixed').getByRole('button', { name: 'Add to cart' })
  await reachable.click()
  await page.evaluate(() => window.scrollTo(0, 0))
  await page.getByText(/In your cart: 1 ×/).waitFor()
  await leave()
})
