// Every storefront page has no axe violation, no content security policy violation and no horizontal overflow.
// Also download size, layout shift and reduced motion.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { firstPages, routes } from '../../routes.js'
import { buy, fillCart } from '../../shopper.js'
import { assertRouteAccessible } from '../support/accessible.js'
import { downloadSize, FIRST_VISIT_BYTES } from '../support/budget.js'
import { load, settled } from '../support/settled.js'
import { LOOKS, openShop, sample, visitor } from '../support/shop.js'

const CATALOGUE = /\/catalog-[^/]+\.js$/

/** The budget for all compressed downloads of a first visit. Twice as much costs a phone another second. */
const MOST_BYTES = 400_000
const MOST_REQUESTS = 45

let shop
before(async () => {
  shop = await openShop({ shared: true })
})
after(() => shop?.close())

for (const route of routes) {
  test(`${route.name} is accessible`, async () => {
    const { page, complaints, leave } = await visitor(shop, { device: 'phone' })
    await assertRouteAccessible(page, route)
    await leave()
    // Chromium logs the status of a page that is not found.
    const unexpected = complaints.filter((text) => !(route.status && text.includes(`status of ${route.status}`)))
    assert.deepEqual(unexpected, [])
  })
}

test('the browser reaches no host but 127.0.0.1 and localhost', async () => {
  const { page, leave } = await visitor(shop, { fresh: true })
  // Without the block, Chromium resolves every *.localhost to loopback and reaches the shop.
  await assert.rejects(page.goto(`http://blocked.localhost:${new URL(shop.origin).port}/`), /ERR_NAME_NOT_RESOLVED/)
  await leave()
})

/** Google's threshold for a good Cumulative Layout Shift. */
const MOST_SHIFT = 0.1
/** A first page does not move at all, apart from rounding. */
const NO_SHIFT = 0.001

/** Runs in the page: records layout shifts that user input did not cause. */
function watchShifts() {
  globalThis.shifts = []
  const note = (shift) => {
    const moved = shift.sources.map(({ node }) => node?.outerHTML?.slice(0, 120) ?? node?.nodeName)
    if (!shift.hadRecentInput) globalThis.shifts.push({ value: shift.value, moved })
  }
  new PerformanceObserver((list) => list.getEntries().forEach(note)).observe({ type: 'layout-shift', buffered: true })
}

/** The layout shifts up to two frames from now, which include everything rendered so far. */
const shiftsOf = (page) =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 2; frame++) await new Promise((resolve) => requestAnimationFrame(resolve))
    return globalThis.shifts
  })

const sumOf = (shifts) => shifts.reduce((sum, { value }) => sum + value, 0)

async function assertStill(page, most = MOST_SHIFT) {
  const shifts = await shiftsOf(page)
  assert.ok(sumOf(shifts) < most, JSON.stringify(shifts))
}

/** The queries that may follow the first render. The others come with the HTML. */
const LATER_QUERIES = ['Offers', 'PageLinks', 'PriceTerms', 'VariantDetails']

for (const look of LOOKS) {
  const locale = look.device === 'phone' ? 'de-DE' : 'en-GB'
  for (const [name, path] of Object.entries(firstPages)) {
    test(`a first visit to ${name} on a ${look.device}, ${locale}, has its data in the HTML, does not shift, and fits the budget`, async (t) => {
      const { page, complaints, leave } = await visitor(shop, { ...look, locale, fresh: true })
      await page.addInitScript(watchShifts)
      const requests = []
      page.on('request', (request) => requests.push(request))
      // The home page prefetches this chunk.
      await Promise.all([page.waitForResponse(CATALOGUE), page.goto(path)])
      await settled(page)
      await assertStill(page, NO_SHIFT)
      await leave()

      const queries = requests.flatMap((request) => /"query (\w+)/.exec(request.postData() ?? '')?.[1] ?? [])
      assert.deepEqual(queries.filter((query) => !LATER_QUERIES.includes(query)), [])
      const files = [...new Set(requests.filter((request) => request.method() === 'GET').map((request) => request.url()))]
      const scripts = await downloadSize(files.filter((url) => url.endsWith('.js')))
      t.diagnostic(`${scripts} bytes of JavaScript`)
      assert.ok(scripts > 0 && scripts <= FIRST_VISIT_BYTES)
      const all = scripts + (await downloadSize(files.filter((url) => !url.endsWith('.js'))))
      assert.ok(all < MOST_BYTES && requests.length < MOST_REQUESTS, `${all} bytes in ${requests.length} requests`)
      assert.deepEqual(complaints, [])
    })
  }
}

for (const look of sample(LOOKS, 1)) {
  test(`on a ${look.device}, an order does not shift while it updates or after a reload`, async () => {
    const { page, leave } = await visitor(shop, { ...look, fresh: true })
    await page.addInitScript(watchShifts)
    await buy(page, 'Slow payment')
    await assertStill(page)
    await page.reload()
    await settled(page)
    await page.getByRole('heading', { level: 1, name: 'Order confirmed' }).waitFor()
    await assertStill(page)
    await leave()
  })
}

/** Longer durations count as motion. */
const SEEN_MS = 1

/** The longest transition or animation that any element of the page may run. */
function longestMotionMs() {
  const ms = (text) => Math.max(...text.split(',').map((time) => parseFloat(time) * (time.trim().endsWith('ms') ? 1 : 1000)))
  const styles = [...document.querySelectorAll('*')].flatMap((element) =>
    ['', '::before', '::after'].map((part) => getComputedStyle(element, part)),
  )
  return Math.max(...styles.flatMap((style) => [ms(style.transitionDuration), style.animationName === 'none' ? 0 : ms(style.animationDuration)]))
}

// One rule in main.css covers every page.
test('nothing moves if the visitor prefers reduced motion', async () => {
  const { page, complaints, leave } = await visitor(shop, { motion: 'reduce' })
  const seen = []
  await load(page, '/')
  seen.push(await page.evaluate(longestMotionMs))
  await page.getByRole('main').locator('article').first().hover()
  await fillCart(page)
  await load(page, '/products')
  await page.getByRole('button', { name: 'Cart, 1 item' }).click()
  await page.getByRole('dialog').getByRole('link', { name: 'Check out' }).waitFor()
  seen.push(await page.evaluate(longestMotionMs))
  assert.ok(seen.every((longest) => longest <= SEEN_MS), `${seen} ms`)
  assert.deepEqual(complaints, [])
  await leave()
})

test('the checks above detect a layout shift, and the transitions that other visitors get', async () => {
  const { page, leave } = await visitor(shop, { motion: 'no-preference', fresh: true })
  await page.addInitScript(watchShifts)
  await load(page, '/')
  assert.ok((await page.evaluate(longestMotionMs)) > SEEN_MS)
  await page.evaluate(() => (document.querySelector('main').style.paddingTop = '40vh'))
  await page.waitForFunction((most) => globalThis.shifts.some(({ value }) => value > most), MOST_SHIFT)
  await leave()
})
