// Every storefront page, on a desktop (light) and a phone (dark): no axe violation, no content security policy
// violation and no horizontal overflow. Also download size, layout shift, reduced motion, and the Lighthouse audits
// that do not depend on machine load. `npm run lighthouse` measures speed.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { get } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { after, before, describe, test } from 'node:test'
import { launch } from 'chrome-launcher'
import lighthouse from 'lighthouse'
import { CHROME, DEVICES, LEAST, firstPages } from '../lighthouse/judge.js'
import { routes } from '../routes.js'
import { buy, fillCart } from '../shopper.js'
import { assertRouteAccessible } from './accessible.js'
import { logInAsOperator } from './operator.js'
import { load, settled } from './settled.js'
import { LOOKS, openShop, visitor } from './shop.js'

const FIRST_VISIT_BYTES = 150_000
const CATALOGUE = /\/catalog-[^/]+\.js$/

/** Lighthouse's accessibility audits are a subset of axe's, which checks every route below. */
const JUDGED = ['best-practices', 'seo']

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
  const { page, leave } = await visitor(shop)
  // Without the block, Chromium resolves every *.localhost to loopback and reaches the shop.
  await assert.rejects(page.goto(`http://blocked.localhost:${new URL(shop.origin).port}/`), /ERR_NAME_NOT_RESOLVED/)
  await leave()
})

/** The URLs of the scripts that a visit downloads: those of its page, and the prefetched catalogue chunk. */
async function scriptsOf(path, locale) {
  const { page, leave } = await visitor(shop, { locale })
  const urls = new Set()
  page.on('request', (request) => request.url().endsWith('.js') && urls.add(request.url()))
  const catalogue = page.waitForResponse((response) => CATALOGUE.test(response.url()))
  await load(page, path)
  // Waits for the chunk's own imports.
  await page.evaluate((url) => import(url), (await catalogue).url())
  await settled(page)
  await leave()
  return [...urls]
}

/** The bytes that the gateway sends for these files to a browser that accepts one encoding. */
async function downloadSize(urls, encoding) {
  const sizeOf = async (url) => {
    const [response] = await once(get(url, { headers: { 'Accept-Encoding': encoding }, agent: false }), 'response')
    assert.equal(response.statusCode, 200, url)
    return (await buffer(response)).length
  }
  return (await Promise.all(urls.map(sizeOf))).reduce((sum, size) => sum + size, 0)
}

for (const locale of ['en-GB', 'de-DE']) {
  for (const name of ['home', 'products', 'product']) {
    test(`a first visit, ${name}, ${locale}, takes less than 150 kB of compressed JavaScript`, async () => {
      const scripts = await scriptsOf((await firstPages(shop.origin))[name], locale)
      const all = await downloadSize(scripts, 'br')
      assert.ok(all > 0 && all < FIRST_VISIT_BYTES, `${all} bytes with all that follows, in Brotli`)
      const early = await downloadSize(scripts.filter((url) => !CATALOGUE.test(url)), 'gzip')
      assert.ok(early < FIRST_VISIT_BYTES, `${early} bytes without the catalogue, in gzip`)
    })
  }
}

describe('Lighthouse', () => {
  let chrome
  before(async () => (chrome = await launch(CHROME)))
  after(() => chrome?.kill())

  for (const name of ['home', 'products', 'product']) {
    test(`${name} passes the audits on a phone`, async () => {
      const url = shop.origin + (await firstPages(shop.origin))[name]
      // Keeps the default, simulated throttling: with any other, Lighthouse waits 5 s longer for each page.
      const flags = { port: chrome.port, logLevel: 'error', disableFullPageScreenshot: true, maxWaitForLoad: 60_000 }
      const audits = { onlyCategories: JUDGED, onlyAudits: ['network-requests'] }
      const { lhr } = await lighthouse(url, { ...flags, ...audits }, DEVICES.phone)
      assert.equal(lhr.runtimeError, undefined)
      const faults = JUDGED.filter((category) => lhr.categories[category].score < LEAST[category])
      assert.deepEqual(faults, [], JSON.stringify(Object.values(lhr.audits).filter(({ score }) => score === 0).map(({ id }) => id)))

      const requests = lhr.audits['network-requests'].details.items
      assert.deepEqual(requests.filter((request) => !request.url.startsWith(shop.origin) && !request.url.startsWith('data:')), [])
      const bytes = requests.reduce((sum, { transferSize }) => sum + transferSize, 0)
      assert.ok(bytes > 0 && bytes < MOST_BYTES, `${bytes} bytes`)
      assert.ok(requests.length < MOST_REQUESTS, `${requests.length} requests`)
      // GraphQL responses are compressed too.
      const responses = requests.filter(({ url, resourceSize }) => url.endsWith('/graphql') && resourceSize > 2_000)
      assert.ok(responses.length > 0)
      for (const { resourceSize, transferSize } of responses) assert.ok(transferSize < resourceSize, `${transferSize} bytes`)
    })
  }
})

/** Google's threshold for a good Cumulative Layout Shift. */
const MOST_SHIFT = 0.1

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

async function assertStill(page) {
  const shifts = await shiftsOf(page)
  assert.ok(sumOf(shifts) < MOST_SHIFT, JSON.stringify(shifts))
}

for (const look of LOOKS) {
  describe(`layout shift on a ${look.device}`, () => {
    /** A visitor whose pages record layout shifts. */
    async function watched() {
      const visit = await visitor(shop, look)
      await visit.page.addInitScript(watchShifts)
      return visit
    }

    for (const name of ['home', 'products', 'product']) {
      test(name, async () => {
        const { page, leave } = await watched()
        await load(page, (await firstPages(shop.origin))[name])
        await page.getByRole('contentinfo').getByRole('link').first().waitFor()
        await assertStill(page)
        await leave()
      })
    }

    test('order, while it updates and after a reload', async () => {
      const { page, leave } = await watched()
      await buy(page, 'Slow payment')
      await assertStill(page)
      await page.reload()
      await settled(page)
      await page.getByRole('heading', { level: 1, name: 'Order confirmed' }).waitFor()
      await assertStill(page)
      await leave()
    })
  })
}

test('the layout shift observer detects a shift', async () => {
  const { page, leave } = await visitor(shop)
  await page.addInitScript(watchShifts)
  await load(page, '/products')
  await page.evaluate(() => {
    document.querySelector('main').style.paddingTop = '40vh'
  })
  // The browser reports the shift after painting, which can be slow on a busy machine.
  await page.waitForFunction(
    (most) => globalThis.shifts.reduce((sum, { value }) => sum + value, 0) > most,
    MOST_SHIFT,
  )
  await leave()
})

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

test('no page moves if the visitor prefers reduced motion', async () => {
  const { page, complaints, leave } = await visitor(shop, { motion: 'reduce' })
  const seen = []
  await load(page, '/')
  seen.push(await page.evaluate(longestMotionMs))
  await page.getByRole('main').locator('article').first().hover()
  await fillCart(page)
  await load(page, '/products')
  seen.push(await page.evaluate(longestMotionMs))
  await page.getByRole('button', { name: 'Cart, 1 item' }).click()
  await page.getByRole('dialog').getByRole('link', { name: 'Check out' }).waitFor()
  seen.push(await page.evaluate(longestMotionMs))
  await page.keyboard.press('Escape')
  await buy(page)
  seen.push(await page.evaluate(longestMotionMs))
  await page.context().clearCookies()
  await logInAsOperator(page)
  await page.getByRole('link', { name: /^Orders to ship/ }).waitFor()
  seen.push(await page.evaluate(longestMotionMs))
  assert.ok(seen.every((longest) => longest <= SEEN_MS), `${seen} ms`)
  assert.deepEqual(complaints, [])
  await leave()
})

test('the motion check detects the transitions that other visitors get', async () => {
  const { page, leave } = await visitor(shop, { motion: 'no-preference' })
  await load(page, '/')
  assert.ok((await page.evaluate(longestMotionMs)) > SEEN_MS)
  await leave()
})
