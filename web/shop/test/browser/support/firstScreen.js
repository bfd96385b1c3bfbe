// The first screen, which the gateway draws before the app has loaded.
import assert from 'node:assert/strict'
import { settled } from './settled.js'

/** Opens a page while its scripts are held back. Returns the function that lets them load, and waits for the app. */
export async function openFirstScreen(page, path) {
  let release
  const released = new Promise((resolve) => (release = resolve))
  await page.route('**/assets/*.js', (route) => released.then(() => route.continue()).catch(() => undefined))
  await page.goto(path, { waitUntil: 'domcontentloaded' })
  await page.locator('#first-screen').waitFor()
  return async () => {
    release()
    await settled(page)
    await page.unrouteAll()
  }
}

/** The parts that only the app has. */
const LATER = [
  '[data-tools] > :not(:nth-last-child(-n + 2))',
  '.list-filters',
  '.gallery-main > :not(.gallery-strip)',
  '.product-info [aria-live] > .min-h-5',
  '.product-info > .min-h-10',
  '.product-text ~ *',
]

/** Runs in the page: the number of pixels in which two screenshots differ by more than the smoothing of an edge. */
async function countDifferences(files) {
  const [one, other] = await Promise.all(
    files.map(async (base64) => {
      const image = await globalThis.createImageBitmap(new Blob([Uint8Array.from(atob(base64), (char) => char.charCodeAt(0))]))
      const context = new globalThis.OffscreenCanvas(image.width, image.height).getContext('2d')
      context.drawImage(image, 0, 0)
      return context.getImageData(0, 0, image.width, image.height).data
    }),
  )
  return one.filter((value, index) => index % 4 === 1 && Math.abs(value - other[index]) > 64).length
}

async function screenshotOf(page) {
  await page.evaluate(async (later) => {
    for (const element of document.querySelectorAll(later)) element.style.opacity = 0
    const isSeen = (image) => image.checkVisibility() && image.getBoundingClientRect().top < innerHeight && image.getBoundingClientRect().left < innerWidth
    await Promise.all([document.fonts.ready, ...[...document.images].filter(isSeen).map((image) => image.decode())])
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame)
  }, LATER.join())
  return (await page.screenshot()).toString('base64')
}

/** Asserts that the templates in src/firstScreen draw a page as the app's components do. */
export async function assertSwapIsUnseen(page, path) {
  const start = await openFirstScreen(page, path)
  const before = await screenshotOf(page)
  await start()
  const pixels = await page.evaluate(countDifferences, [before, await screenshotOf(page)])
  // Text that is split into other elements can fall on other fractions of a pixel.
  assert.ok(pixels < 200, `${path} changes in ${pixels} pixels`)
}
