// Completes the first screen that the gateway has drawn, notes taps on it, and then requests the app.
import { numberFormat, regionOf } from '@/ui/numberFormat'
import { ADDING, decoded, firstScreen, hasAccount, nextPaint } from './shared'

/** The app's scripts wait this long for the first images, with which they would share the connection. */
const IMAGES_WAIT_MS = 2_000
/** The parameters of catalog/listState.ts. The gateway draws a list without them. */
const FILTERED = /[?&](q|min|max|stock|brand|tag|sort|after|(option|field)\.[^=]*)=/

const root = document.documentElement

/** Whether the served prices are this shopper's. shop/market.ts makes the same choice of a market. */
function areOwnPrices({ markets }: DOMStringMap) {
  if (hasAccount() || markets === undefined) return false
  if (root.dataset.country || root.dataset.currency) return true
  return !localStorage.getItem('prost.market') && !markets.split(' ').some((country) => navigator.languages[0]?.endsWith(`-${country}`))
}

function showPrices(screen: HTMLElement) {
  const region = screen.dataset.locale || regionOf(root.lang, screen.dataset.currency)
  for (const element of screen.querySelectorAll('[data-money]')) {
    const [amount, currency] = element.textContent.split(' ')
    element.textContent = numberFormat(region, { style: 'currency', currency }).format(amount as `${number}`)
  }
  screen.toggleAttribute('data-priced', true)
}

/** Marks the last tapped button for swap.ts. "Add to cart" is final, so that it adds the item once and as it was chosen. */
function noteTap(event: Event) {
  const screen = firstScreen()
  const target = event.target as Element
  if (!screen?.contains(target)) return
  // Leaving the page now would lose the item.
  if (screen.querySelector(ADDING)) return event.preventDefault()
  const tapped = target.closest<HTMLElement>('[data-tap]')
  if (!tapped) return
  if (tapped instanceof HTMLInputElement) return void screen.toggleAttribute('data-changed', Boolean(screen.querySelector(':checked:not([checked], option)')))
  screen.querySelector('[aria-busy]')?.removeAttribute('aria-busy')
  tapped.setAttribute('aria-busy', 'true')
  if (tapped.dataset.tap === 'add') tapped.closest('fieldset')?.toggleAttribute('disabled', true)
  startApp()
}

function startApp() {
  for (const template of document.querySelectorAll<HTMLTemplateElement>('template[data-scripts]')) template.replaceWith(document.importNode(template.content, true))
}

async function complete(screen: HTMLElement) {
  // The content security policy allows no style attribute, but the same through a script.
  for (const element of screen.querySelectorAll<HTMLElement>('[data-style]')) element.style.cssText = element.dataset.style ?? ''
  const [button, bar] = [screen.querySelector('[data-buy]'), screen.querySelector('.buy-bar')]
  if (button) new IntersectionObserver((entries) => bar?.toggleAttribute('hidden', entries.at(-1)?.isIntersecting)).observe(button)
  if (areOwnPrices(screen.dataset)) showPrices(screen)
  await nextPaint()
  await decoded([...screen.querySelectorAll<HTMLImageElement>('img[fetchpriority]')].filter((image) => image.getClientRects().length), IMAGES_WAIT_MS)
  await nextPaint()
}

export function wake() {
  root.toggleAttribute('data-filtered', FILTERED.test(location.search))
  for (const type of ['click', 'submit']) document.addEventListener(type, noteTap)
  document.addEventListener('DOMContentLoaded', () => {
    const screen = firstScreen()
    // A locale that this browser does not know leaves the prices to the app.
    if (screen) void complete(screen).catch(reportError).finally(startApp)
    else startApp()
  })
}
