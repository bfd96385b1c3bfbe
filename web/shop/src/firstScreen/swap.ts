// Replaces the first screen with the app, which renders beside it unseen, and repeats there what the shopper has done.
import { ADDING, decoded, firstScreen, nextPaint } from './shared'

/** After this long, the app shows even if its page is still loading, or the shopper still typing. */
const PAGE_WAIT_MS = 5_000
const IMAGES_WAIT_MS = 500

const app = (selector: string) => document.querySelector<HTMLElement>(`#app ${selector}`)
const isRendered = () => app('main :is(h1, [role=alert])') && !app('main :is(.skeleton, [aria-busy=true], [data-section].opacity-0)')
const counterpartOf = (element: Element | null | undefined, attribute: string) =>
  element?.hasAttribute(attribute) ? app(`[${attribute}="${CSS.escape(element.getAttribute(attribute) ?? '')}"]`) : null

function isOnScreen(image: HTMLImageElement) {
  const { top, bottom, left, width } = image.getBoundingClientRect()
  return width > 0 && bottom > 0 && top < innerHeight && left < innerWidth
}

/** Returns whether the app has the same options chosen. It changes one if that combination does not exist. */
async function repeatChoices(screen: HTMLElement) {
  const chosen = screen.hasAttribute('data-changed') ? [...screen.querySelectorAll('input:checked')] : []
  for (const input of chosen) {
    counterpartOf(input, 'data-tap')?.click()
    await nextPaint()
  }
  return chosen.every((input) => counterpartOf(input, 'data-tap')?.matches(':checked'))
}

function repeatSearch({ value }: HTMLInputElement) {
  const field = app('header [type=search]')
  if (!field) return
  Object.assign(field, { value }).focus()
  field.dispatchEvent(new Event('input'))
}

export async function swapFirstScreen() {
  const screen = firstScreen()
  if (!screen) return
  const deadline = Date.now() + PAGE_WAIT_MS
  const wouldLoseItem = () => screen.querySelector(ADDING) && !app('[data-tap=add]') && !app('main :is(h1, [role=alert])')
  while ((!isRendered() && Date.now() < deadline) || wouldLoseItem()) await nextPaint()
  await decoded([...document.querySelectorAll<HTMLImageElement>('#app img')].filter(isOnScreen), IMAGES_WAIT_MS)
  // A swap would lose a tap that has begun, or close the keyboard.
  while (screen.querySelector(Date.now() < deadline ? ':active, [type=search]:focus' : ':active')) await nextPaint()
  const focused = screen.querySelector(':focus')
  screen.remove()
  if (focused?.matches('[type=search]')) repeatSearch(focused as HTMLInputElement)
  ;(counterpartOf(focused, 'data-tap') ?? counterpartOf(focused, 'href'))?.focus({ preventScroll: true })
  if (await repeatChoices(screen)) counterpartOf(screen.querySelector('[aria-busy]'), 'data-tap')?.click()
}
