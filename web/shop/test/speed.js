// The storefront's benchmark: what a first visit takes on a throttled phone. docs/operators/performance.md has the results.
//
//   npm run build && npm run speed
//
// PROST names the binary, and SHOP=http://… measures a running demo shop instead, whose theme this changes. RUNS (default 5)
// is the number of alternating runs behind each median.
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import { env } from 'node:process'
import { gzipSync } from 'node:zlib'
import { chromium } from 'playwright-core'
import { caller } from './browser/support/operator.js'
import { load, trackRequests } from './browser/support/settled.js'
import { DEVICES, LOOPBACK_ONLY, startProst } from './browser/support/shop.js'
import { THEMES, useTheme } from './browser/support/themes.js'
import { firstPages } from './routes.js'

const RUNS = Number(env.RUNS ?? 5)
const NETWORK = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 }
const CPU_SLOWDOWN = 4

const own = env.SHOP ? null : await startProst()
const shop = env.SHOP ?? own.origin
const browser = await chromium.launch({ executablePath: env.CHROMIUM ?? '/usr/bin/chromium', args: ['--no-sandbox', '--disable-gpu', ...LOOPBACK_ONLY] })

/** Serves a page's finished DOM at `/static`. Everything else is the shop's, so that both kinds of page take the same way. */
let finishedDom = ''
const proxy = createServer((incoming, response) => {
  if (incoming.url === '/static') return response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'content-encoding': 'gzip' }).end(gzipSync(finishedDom))
  const forward = (reply) => reply.pipe(response.writeHead(reply.statusCode, reply.headers))
  incoming.pipe(request(shop + incoming.url, { method: incoming.method, headers: incoming.headers }, forward))
})
await once(proxy.listen(0, '127.0.0.1'), 'listening')

/** Runs in the page. A frame is blank if it lacks the heading that an earlier one showed. */
function watch() {
  const seen = (globalThis.seen = { paintMs: 0, shift: 0, blankFrames: 0 })
  const observe = (type, take) => new PerformanceObserver((list) => list.getEntries().forEach(take)).observe({ type, buffered: true })
  observe('largest-contentful-paint', ({ startTime }) => (seen.paintMs = startTime))
  observe('layout-shift', ({ value }) => (seen.shift += value))
  let wasShown = false
  requestAnimationFrame(function check() {
    const isShown = [...document.querySelectorAll('h1')].some((heading) => heading.checkVisibility({ visibilityProperty: true }))
    if (wasShown && !isShown) seen.blankFrames++
    wasShown ||= isShown
    requestAnimationFrame(check)
  })
}

/** Loads a page with a cold cache, and returns the result of `measure`. */
async function visit(path, measure) {
  const page = await browser.newPage({ ...DEVICES.phone, locale: 'en-GB', baseURL: `http://127.0.0.1:${proxy.address().port}` })
  trackRequests(page)
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Network.enable')
  await devTools.send('Network.emulateNetworkConditions', NETWORK)
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN })
  await page.addInitScript(watch)
  await load(page, path)
  return measure(page).finally(() => page.close())
}

const figuresOf = (page) =>
  page.evaluate(() => {
    const scripts = performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.js'))
    return { ...globalThis.seen, scriptBytes: scripts.reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0) }
  })

const domOf = (page) =>
  page.evaluate(() => {
    for (const script of document.querySelectorAll('script, link[rel=modulepreload]')) script.remove()
    return `<!doctype html>${document.documentElement.outerHTML}`
  })

/** Taps each button as soon as it shows. Runs in the page, because Playwright's own waiting is slow on a throttled CPU. */
async function timeToCheckout() {
  async function shown(selector) {
    while (!document.querySelector(selector)) await new Promise(requestAnimationFrame)
    return document.querySelector(selector)
  }
  const begin = performance.now()
  document.querySelector('main form [type=submit]').click()
  ;(await shown('[role=dialog] a[href="/checkout"]')).click()
  await shown('input[autocomplete="shipping name"]')
  return performance.now() - begin
}

const median = (values) => Math.round(values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)])

async function measurePage(path) {
  finishedDom = await visit(path, domOf)
  const [served, limits] = [[], []]
  for (let run = 0; run < RUNS; run++) {
    served.push(await visit(path, figuresOf))
    limits.push(await visit('/static', figuresOf))
  }
  const [paint, limit] = [served, limits].map((runs) => median(runs.map(({ paintMs }) => paintMs)))
  const worst = (name) => Math.max(...served.map((run) => run[name]))
  const others = { shift: Number(worst('shift').toFixed(4)), 'blank frames': worst('blankFrames'), 'scripts, kB': Math.round(worst('scriptBytes') / 1000) }
  return { 'largest paint, ms': paint, 'static, ms': limit, ratio: Number((paint / limit).toFixed(2)), ...others }
}

try {
  const admin = await caller({ origin: shop }, 'admin@prost.example', 'admin-password')
  for (const name of env.THEMES?.split(',') ?? ['Plain', 'Grove']) {
    await useTheme(admin, THEMES[name])
    const [pages, checkouts] = [{}, []]
    for (const [page, path] of Object.entries(firstPages)) pages[page] = await measurePage(path)
    for (let run = 0; run < RUNS; run++) checkouts.push(await visit(firstPages.product, (page) => page.evaluate(timeToCheckout)))
    console.log(`${name}: from "Add to cart" to the checkout form, ${median(checkouts)} ms`)
    console.table(pages)
  }
} finally {
  await browser.close()
  proxy.close()
  await own?.prost('reset', '--yes')
}
