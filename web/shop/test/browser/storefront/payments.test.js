// Paying on the test provider's hosted page, and by bank transfer. The shop is private, because it enables transfers.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { anyProduct, beginAsGuest, beginCheckout, enterDetails } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { caller, visitConsole } from '../support/operator.js'
import { openShop, visitor } from '../support/shop.js'

const INSTRUCTIONS = 'Teahouse <Ltd>\nIBAN DE02 1203 0000 0000 2020 51'

let shop
before(async () => {
  shop = await openShop()
  const admin = await caller(shop, 'admin@prost.example', 'admin-password')
  const { updateShop } = await admin('mutation ($input: UpdateShopInput!) { updateShop(input: $input) { userErrors { code } } }', {
    input: { bankTransfer: { enabled: true, days: 7, instructions: INSTRUCTIONS } },
  })
  assert.deepEqual(updateShop.userErrors, [])
})
after(() => shop?.close())

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()
const press = (scope, name) => scope.getByRole('button', { name, exact: true }).click()

async function reachPaymentPage(page) {
  await enterDetails(page, 'Card or wallet')
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await heading(page, 'Test payment')
}

async function cancel(page) {
  await press(page, 'Cancel order')
  await press(page.getByRole('dialog'), 'Cancel order')
  await heading(page, 'Order cancelled')
}

async function recordRefund(staff) {
  const notice = staff.getByText(/^Refund due: /)
  await notice.waitFor()
  await press(staff, 'Record refund')
  await staff.getByRole('dialog').getByText(/will be recorded as refunded/).waitFor()
  await staff.getByRole('dialog').getByLabel('Reason').fill('Sent back')
  await press(staff.getByRole('dialog'), 'Record refund')
  await notice.waitFor({ state: 'detached' })
}

/** Returns the path of the order in the console. */
async function orderByTransfer(page) {
  await beginCheckout(page)
  await enterDetails(page, 'Bank transfer')
  await page.getByRole('button', { name: /^Buy now/ }).click()
  await heading(page, 'Awaiting payment')
  return `/console${new URL(page.url()).pathname}`
}

async function markAsPaid(page) {
  await press(page, 'Mark as paid')
  await page.getByRole('dialog').getByLabel('Note').fill('Statement 14')
  await assertAccessible(page)
  await press(page.getByRole('dialog'), 'Mark as paid')
}

test('a guest on a phone goes back from the payment page, resumes from the cart and pays', async () => {
  const { page, complaints, leave } = await visitor(shop, { device: 'phone' })
  await beginAsGuest(page)
  await reachPaymentPage(page)

  await page.goBack()
  await heading(page, 'Awaiting payment')
  await page.getByRole('button', { name: /^Complete payment/, disabled: false }).waitFor()
  assert.match(page.url(), /\/orders\//)

  await page.goto('/cart')
  await page.getByText(/^Order P-\d+ is awaiting payment$/).waitFor()
  await assertAccessible(page)
  await page.getByRole('link', { name: 'Complete payment' }).click()
  await press(page, 'Pay')
  await heading(page, 'Order confirmed')
  assert.deepEqual(complaints, [])
  await leave()
})

test('a product added in another tab joins the items of the payment page, which closes', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await beginAsGuest(page)
  const tab = await page.context().newPage()
  await tab.goto(`/products/${(await anyProduct(page)).id}`)
  await reachPaymentPage(page)

  await tab.getByRole('button', { name: 'Add to cart' }).first().click()
  await tab.getByRole('dialog').getByText('2 items').waitFor()
  await page.reload()
  assert.equal(await page.getByRole('button', { name: 'Pay', exact: true }).count(), 0)
  assert.deepEqual(complaints, [])
  await leave()
})

test('a shopper leaves the payment page, cancels and has the cart again', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await beginCheckout(page)
  await reachPaymentPage(page)
  await page.getByRole('link', { name: 'Back to the shop' }).click()
  await page.getByRole('button', { name: /^Complete payment/ }).click()
  await page.getByRole('link', { name: 'Back to the shop' }).click()
  await cancel(page)
  await page.getByText('You owe nothing for this order.').waitFor()
  await page.getByRole('main').getByRole('link', { name: 'View cart' }).click()
  await page.getByRole('link', { name: 'Check out' }).waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})

test('a bank transfer shows its instructions until staff mark it as paid, and its refund is due until they record it', async () => {
  const { page, complaints, leave } = await visitor(shop, { device: 'phone' })
  await orderByTransfer(page)
  const reference = await page.getByText(/^P-\d+$/).innerText()
  assert.equal(await page.getByText('Teahouse <Ltd>').innerText(), INSTRUCTIONS)
  await assertAccessible(page)

  await visitConsole(shop, '/console/orders?awaitingPayment=true', async (staff) => {
    await staff.getByRole('link', { name: reference }).click()
    await markAsPaid(staff)
    await staff.getByRole('button', { name: 'Mark as shipped' }).waitFor()
    await heading(page, 'Order confirmed')
    await press(staff, 'Refund')
    await staff.getByRole('dialog').getByRole('spinbutton').first().fill('1')
    await staff.getByRole('dialog').getByText(/stays due until you send it/).waitFor()
    await press(staff.getByRole('dialog'), 'Refund')
    await recordRefund(staff)
  })
  assert.deepEqual(complaints, [])
  await leave()
})

test('a transfer that arrives after the cancellation is due as a refund', async () => {
  const { page, leave } = await visitor(shop)
  const path = await orderByTransfer(page)
  await cancel(page)
  await leave()

  await visitConsole(shop, path, async (staff) => {
    await markAsPaid(staff)
    await recordRefund(staff)
  })
})
