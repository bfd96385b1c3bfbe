// Keyboard navigation for tests.
import assert from 'node:assert/strict'

/** More tab stops than any page has. */
const MOST_STOPS = 80

const isFocused = (locator) => locator.evaluateAll((elements) => elements.includes(document.activeElement))

/** Runs in the page: the focused element, and whether its focus is visible. */
function describeFocus() {
  const element = document.activeElement
  const hasOutline = (candidate) => {
    const { outlineStyle, outlineWidth } = getComputedStyle(candidate)
    return outlineStyle !== 'none' && parseFloat(outlineWidth) > 0
  }
  // Some inputs are hidden, and their label is shown instead.
  const shown = ['radio', 'file'].includes(element.type) && element.closest('label') ? element.closest('label') : element
  const { width, height } = shown.getBoundingClientRect()
  // The browser draws the focus inside a date field, where scripts cannot see it. A stepper's outline surrounds its
  // field and buttons.
  const isStepper = element.type === 'number' && hasOutline(element.parentElement)
  const isDrawn = hasOutline(shown) || getComputedStyle(shown).boxShadow !== 'none'
  const isShown = element.type === 'date' || isStepper || isDrawn
  return { html: element.outerHTML.slice(0, 200), isSeen: isShown && width > 1 && height > 1 }
}

/** Presses Tab until the element has the focus, and asserts that the focus is visible at every stop. */
export async function tabTo(page, locator, key = 'Tab') {
  for (let stop = 0; stop < MOST_STOPS; stop++) {
    await page.keyboard.press(key)
    const { html, isSeen } = await page.evaluate(describeFocus)
    if (!html.startsWith('<body')) assert.ok(isSeen, `the focus is not visible on: ${html}`)
    if (await isFocused(locator)) return
  }
  assert.fail(`Tab does not lead to ${locator}`)
}

/** `tab` moves the focus to an element, and `enter` also activates it. */
export const keys = (page) => ({
  tab: (locator) => tabTo(page, locator),
  enter: async (locator, key) => {
    await tabTo(page, locator, key)
    await page.keyboard.press('Enter')
  },
})

/** Waits until the element has the focus. */
export async function focusIsOn(page, locator) {
  await page.waitForFunction((element) => element === document.activeElement, await locator.elementHandle())
}
