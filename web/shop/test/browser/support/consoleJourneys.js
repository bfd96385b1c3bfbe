// Common admin tasks, for any screen size.
import assert from 'node:assert/strict'

/** Creates a product and views it in the storefront. */
export async function createProduct(page, sku) {
  await page.goto('/console/products')
  await page.getByRole('link', { name: 'Add product' }).click()
  await page.getByRole('button', { name: 'Save' }).waitFor()
  await page.getByLabel('Title', { exact: true }).fill(`Tonic ${sku}`)
  await page.getByLabel('SKU').fill(sku)
  await page.getByLabel('Price', { exact: true }).fill('2.40')
  await page.getByRole('button', { name: 'Save' }).click()
  await page.getByRole('heading', { level: 1, name: `Tonic ${sku}` }).waitFor()
  await page.getByRole('button', { name: 'More actions' }).click()
  await page.getByRole('menuitem', { name: 'View in shop' }).click()
  await page.getByText('€2.40').first().waitFor()
}

/**
 * Opens an order and checks an event: each service's outcome, attempts and duration, the payload, and the trace id that
 * the shopper's browser sent.
 */
export async function followOrder(page, { id, trace }) {
  await page.goto('/console/orders')
  await page.getByRole('table').locator(`a[href$="${id}"]`).click()
  await page.getByRole('link', { name: 'Technical details' }).click()
  await page.getByRole('option', { name: /^StockReserved from products, orders: Processed, after .+, attempts: 1$/ }).click()
  const event = page.getByRole('region', { name: 'StockReserved' })
  for (const service of ['orders', 'cart']) {
    await event.getByRole('listitem').filter({ hasText: service }).getByText(/after .+ · +1 attempt/).waitFor()
  }
  assert.match(await event.getByRole('region', { name: 'Payload' }).innerText(), new RegExp(id))
  assert.match(trace, /^[0-9a-f]{32}$/)
  await event.getByText(trace, { exact: true }).waitFor()
  await page.locator('summary').filter({ hasText: 'Event list' }).click()
  await page.getByRole('table', { name: 'Event list' }).getByRole('button', { name: 'OrderConfirmed' }).waitFor()
}

/** Opens a dead letter and replays it. */
export async function replayDeadLetter(page, eventId) {
  await page.goto(`/console/messages/dead?about=${eventId}`)
  await page.getByRole('row').nth(1).getByRole('link').click()
  await page.getByRole('region', { name: 'Message' }).waitFor()
  await page.getByRole('button', { name: 'Replay' }).click()
  await page.getByText('This affects 1 message.').waitFor()
  await page.getByRole('dialog').getByRole('button', { name: 'Replay' }).click()
  await page.getByText('1 message replayed.').waitFor()
}

/** Presses the Close button that appears when the work is done. The one in the corner would stop the work. */
export const closeWhenDone = (page) => page.getByRole('dialog').getByRole('button', { name: 'Close' }).nth(1).click()

/** Chooses a rare action from the first menu "More actions" in `scope`. */
export async function chooseRare(page, name, scope = page.getByRole('main')) {
  await scope.getByRole('button', { name: 'More actions' }).first().click()
  await page.getByRole('menuitem', { name, exact: true }).click()
}
