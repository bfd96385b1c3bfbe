// Screenshots of a new demo shop for the project's README and the manual.
//
//   SHOP=http://127.0.0.1:8080 npm run pictures [name…]      → docs/pictures/*.webp
import { Buffer } from 'node:buffer'
import { mkdirSync, writeFileSync } from 'node:fs'
import { argv, env } from 'node:process'
import { fileURLToPath } from 'node:url'
import { chromium } from 'playwright-core'
import { logInAsOperator } from './browser/support/operator.js'
import { settled, trackRequests } from './browser/support/settled.js'
import { LOOPBACK_ONLY } from './browser/support/shop.js'
import { consoleRoutes } from './consoleRoutes.js'
import { buy } from './shopper.js'

const shop = env.SHOP ?? 'http://127.0.0.1:8080'
const folder = fileURLToPath(new URL('../../../docs/pictures', import.meta.url))
const browser = await chromium.launch({
  executablePath: env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage', '--hide-scrollbars', ...LOOPBACK_ONLY],
})

async function openConsole(page, route) {
  const { path, prepare } = consoleRoutes.find(({ name }) => name === route)
  await logInAsOperator(page, path)
  await prepare?.(page)
}

const PICTURES = {
  home: (page) => page.goto('/'),
  async order(page) {
    await page.goto('/login')
    await buy(page, undefined, undefined, 'ada@example.com')
  },
  async timeline(page) {
    await openConsole(page, 'console-order')
    await page.getByRole('link', { name: 'Technical details' }).click()
    await page.getByRole('option').last().scrollIntoViewIfNeeded()
  },
  async sections(page) {
    await logInAsOperator(page, '/console/storefront')
    await page.frameLocator('iframe').getByRole('heading', { level: 1 }).waitFor()
  },
  async theme(page) {
    await logInAsOperator(page, '/console/theme')
    await page.getByRole('button', { name: 'Market' }).click()
    await page.frameLocator('iframe').locator('html[data-header=FILLED] .product-card').first().waitFor()
  },
  product: (page) => logInAsOperator(page, '/console/products/new'),
  zone: (page) => openConsole(page, 'console-destination'),
  discount: (page) => logInAsOperator(page, '/console/discounts/new'),
  shipping: (page) => openConsole(page, 'console-order'),
  async category(page) {
    await logInAsOperator(page, '/console/categories')
    await page.getByRole('link', { name: 'Coffee' }).click()
    await page.getByLabel('Order in the shop').selectOption('Manual')
  },
}

/** Playwright cannot write WebP, but the browser can. */
async function toWebp(png) {
  const page = await browser.newPage()
  const base64 = await page.evaluate(async (source) => {
    const image = new globalThis.Image()
    image.src = source
    await image.decode()
    const canvas = Object.assign(document.createElement('canvas'), { width: image.width, height: image.height })
    canvas.getContext('2d').drawImage(image, 0, 0)
    return canvas.toDataURL('image/webp', 0.9).split(',')[1]
  }, `data:image/png;base64,${png.toString('base64')}`)
  await page.close()
  return Buffer.from(base64, 'base64')
}

mkdirSync(folder, { recursive: true })
try {
  for (const [name, prepare] of Object.entries(PICTURES)) {
    if (argv.length > 2 && !argv.includes(name)) continue
    const options = { baseURL: shop, locale: 'en-GB', colorScheme: 'light', reducedMotion: 'reduce' }
    const page = await browser.newPage({ ...options, viewport: { width: 1280, height: 800 } })
    trackRequests(page)
    await prepare(page)
    await settled(page)
    writeFileSync(`${folder}/${name}.webp`, await toWebp(await page.screenshot()))
    await page.close()
  }
} finally {
  await browser.close()
}
