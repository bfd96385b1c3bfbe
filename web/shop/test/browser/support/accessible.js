// Accessibility checks that every page must pass.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { load, settled } from './settled.js'
import { DEVICES, IS_EXHAUSTIVE } from './shop.js'

const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

/** Asserts that the page, in its current size and theme, has no axe violation and is not wider than the screen. */
export async function assertAccessible(page) {
  await assertFits(page)
  const look = await lookOf(page)
  assert.deepEqual({ look, violations: await violations(page) }, { look, violations: [] })
}

async function assertFits(page) {
  await settled(page)
  const isTooWide = await page.evaluate(() => document.documentElement.scrollWidth > document.documentElement.clientWidth)
  if (isTooWide) assert.fail(`wider than the screen: ${await lookOf(page)}`)
}

const lookOf = (page) => page.evaluate(() => `${innerWidth} px wide, ${document.documentElement.className}`)

/**
 * Opens a route of routes.js or consoleRoutes.js on a phone in the dark theme and checks it, then checks the same page at
 * desktop size in the light theme. `page` must be a phone's. Most other tests reach these states on a desktop.
 *
 * Axe runs in one of the two looks, which the route's name selects, or in both in an exhaustive run.
 */
export async function assertRouteAccessible(page, { name, path, prepare }, open = load) {
  const checks = [assertAccessible, IS_EXHAUSTIVE ? assertAccessible : assertFits]
  const [onPhone, onDesktop] = name.length % 2 === 0 ? checks : checks.toReversed()

  await setLook(page, 'phone', 'dark')
  if (path) await open(page, path)
  await prepare?.(page)
  await page.locator('html.dark').waitFor()
  await onPhone(page)
  const dialogs = await page.getByRole('dialog').count()

  await setLook(page, 'desktop', 'light')
  await page.locator('html.light').waitFor()
  await onDesktop(page)
  assert.equal(await page.getByRole('dialog').count(), dialogs, 'resizing opened or closed a dialog')
}

async function setLook(page, device, colorScheme) {
  await page.setViewportSize(DEVICES[device].viewport)
  await page.emulateMedia({ colorScheme })
}

async function violations(page) {
  // Injected through the debugging protocol, which the content security policy does not restrict.
  if (await page.evaluate(() => !globalThis.axe)) await page.evaluate(`${axe};undefined`)
  // Describing and transferring the elements that passed is expensive.
  const found = await page.evaluate(async () => (await globalThis.axe.run({ resultTypes: ['violations'] })).violations)
  const places = (nodes) => nodes.map(({ html, failureSummary }) => `${html.slice(0, 200)} ${failureSummary}`).join('\n')
  return found.map(({ id, nodes }) => `${id}: ${places(nodes)}`)
}
