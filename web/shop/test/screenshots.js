// Screenshots of every route, light and dark, on a desktop and a phone. Console pages use the demo's admin login.
//
//   SHOP=http://127.0.0.1:8080 npm run screenshots [part of a name…]
//
// SHOP is any running shop, or `npm run preview` in front of one. The files go to screenshots/, which git ignores. The
// run also fails on console errors, content security policy violations, requests to other origins and horizontal
// overflow.
import { mkdirSync } from 'node:fs'
import { argv, env, exit } from 'node:process'
import { fileURLToPath } from 'node:url'
import { chromium } from 'playwright-core'
import { logInAsOperator } from './browser/support/operator.js'
import { consoleRoutes } from './consoleRoutes.js'
import { routes } from './routes.js'

const shop = env.SHOP ?? 'http://127.0.0.1:8080'
const folder = fileURLToPath(new URL('../screenshots', import.meta.url))
const wanted = argv.slice(2)
const isWanted = ({ name }) => wanted.length === 0 || wanted.some((part) => name.includes(part))

const DEVICES = {
  desktop: { viewport: { width: 1360, height: 900 } },
  phone: { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true },
}

async function photograph(browser, device, theme, complaints) {
  const context = await browser.newContext({
    ...DEVICES[device],
    baseURL: shop,
    colorScheme: theme,
    reducedMotion: 'reduce',
    locale: 'en-GB',
  })
  context.setDefaultTimeout(60_000)
  context.on('console', (message) => message.type() === 'error' && complaints.push(message.text().slice(0, 300)))
  context.on('weberror', (error) => complaints.push(error.error().message))
  context.on('request', (request) => {
    const { protocol, origin } = new URL(request.url())
    if (!['data:', 'blob:'].includes(protocol) && origin !== shop) complaints.push(`asked for ${request.url()}`)
  })
  // A new page for each route, so that entered data and mocks do not carry over.
  const inNewPage = async (look) => {
    const page = await context.newPage()
    await look(page)
    await page.close()
  }
  const wantedConsoleRoutes = consoleRoutes.filter(isWanted)
  for (const route of routes.filter(isWanted)) await inNewPage((page) => photographPage(page, device, theme, route, complaints))
  if (wantedConsoleRoutes.length > 0) await inNewPage((page) => logInAsOperator(page))
  for (const route of wantedConsoleRoutes) await inNewPage((page) => photographPage(page, device, theme, route, complaints))
  await context.close()
}

const isThere = (wanted) => wanted.first().waitFor({ timeout: 10_000 }).then(
  () => true,
  () => false,
)

async function photographPage(page, device, theme, { name, path, needs, prepare }, complaints) {
  if (path) await page.goto(path, { waitUntil: 'networkidle' })
  if (needs && !(await isThere(needs(page)))) return console.error(`${name}: nothing here to be shown`)
  await prepare?.(page)
  // Images load lazily, and a full-page screenshot shows them all.
  await page.evaluate(() => document.querySelectorAll('img').forEach((image) => (image.loading = 'eager')))
  await page.waitForLoadState('networkidle')
  const isTooWide = await page.evaluate(() => document.documentElement.scrollWidth > document.documentElement.clientWidth)
  if (isTooWide) complaints.push(`${name} is wider than a ${device}`)
  await page.screenshot({ path: `${folder}/${name}-${device}-${theme}.png`, fullPage: true })
}

mkdirSync(folder, { recursive: true })
const browser = await chromium.launch({
  executablePath: env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage', '--hide-scrollbars'],
})
const complaints = []
for (const device of Object.keys(DEVICES)) {
  for (const theme of ['light', 'dark']) await photograph(browser, device, theme, complaints)
}
await browser.close()
for (const complaint of new Set(complaints)) console.error(complaint)
exit(complaints.length > 0 ? 1 : 0)
