// Waits until a page has loaded and rendered. Replaces Playwright's `networkidle`, which always waits 500 ms and ignores
// requests made after the first load.
import { setTimeout as sleep } from 'node:timers/promises'

const TIMEOUT_MS = 60_000

const trafficOf = new WeakMap()

/** Records the requests of a page for `settled`. `visitor` calls this. */
export function trackRequests(page) {
  const traffic = { pending: new Set(), count: 0 }
  trafficOf.set(page, traffic)
  let isNavigating = false
  page.on('request', (request) => {
    isNavigating ||= request.isNavigationRequest()
    traffic.pending.add(request)
    traffic.count++
  })
  page.on('requestfinished', (request) => traffic.pending.delete(request))
  page.on('requestfailed', (request) => traffic.pending.delete(request))
  // Requests of the previous document may never report their end.
  page.on('framenavigated', () => {
    if (isNavigating) traffic.pending.clear()
    isNavigating = false
  })
}

/** Waits until the app has replaced the first screen, if the page has one. */
export const started = (page) => page.locator('#first-screen').waitFor({ state: 'detached' })

/** Waits until the page has a heading, no request is pending, and nothing has changed for a few frames. */
export async function settled(page) {
  const traffic = trafficOf.get(page)
  const deadline = Date.now() + TIMEOUT_MS
  await started(page)
  await page.locator('h1').first().waitFor({ state: 'attached' })
  while (Date.now() < deadline) {
    const { count } = traffic
    if (traffic.pending.size > 0) await sleep(20)
    else if ((await page.evaluate(staysUnchanged)) && traffic.count === count) return
  }
  throw new Error(`${page.url()} did not settle; pending requests: ${[...traffic.pending].map((request) => request.url())}`)
}

/** Opens a path and waits until the page has settled. */
export async function load(page, path) {
  await page.goto(path)
  await settled(page)
}

/** Like `load`, but through the router of the app that is already running, as a link does. */
export async function navigate(page, path) {
  const failure = await page.evaluate((to) => document.querySelector('#app').__vue_app__.config.globalProperties.$router.push(to), path)
  if (failure) throw new Error(`the router did not go from ${page.url()} to ${path}`)
  await settled(page)
}

/** Runs in the page: whether four frames pass without a DOM change or a CSS transition. */
async function staysUnchanged() {
  let isChanged = false
  const observer = new MutationObserver(() => (isChanged = true))
  observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true })
  await Promise.allSettled([...document.images].filter((image) => image.loading !== 'lazy').map((image) => image.decode()))
  for (let frame = 0; frame < 4 && !isChanged; frame++) {
    await new Promise(requestAnimationFrame)
    isChanged ||= document.getAnimations().some((animation) => animation instanceof CSSTransition)
  }
  observer.disconnect()
  return !isChanged
}
