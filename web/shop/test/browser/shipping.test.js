// Where the shop sends to, what that costs, and which tax is due: set in the console, told before anybody pays, and kept
// with the order.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { ADDRESS, beginCheckout, becomeCustomer, enterDetails, fillCart } from '../shopper.js'
import { assertAccessible } from './accessible.js'
import { caller, visitConsole } from './operator.js'
import { LOOKS, openShop, visitor } from './shop.js'

let shop, operator
before(async () => {
  shop = await openShop()
  operator = await caller(shop, 'admin@prost.example', 'admin-password')
})
after(() => shop?.close())

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()
const euros = (amount) => ({ amount, currencyCode: 'EUR' })
const GERMANY = { countryCode: 'DE', shipping: euros('4.90'), taxPercent: '19', taxIncluded: true }
const AMERICA = { countryCode: 'US', shipping: euros('30.00'), taxPercent: '8.25', taxIncluded: false }

async function set(destination) {
  const mutation = 'mutation ($input: SetDestinationInput!) { setDestination(input: $input) { userErrors { code } } }'
  const { setDestination } = await operator(mutation, { input: destination })
  assert.deepEqual(setDestination.userErrors, [])
}

async function remove(countryCode) {
  const mutation = 'mutation ($input: RemoveDestinationInput!) { removeDestination(input: $input) { userErrors { code } } }'
  await operator(mutation, { input: { countryCode, currencyCode: 'EUR' } })
}

/** What a sum of the page is, in cents, by what it is called. */
const cents = async (part, name) => {
  const row = part.locator('dl > div').filter({ has: part.page().getByText(name, { exact: true }) })
  const text = await row.locator('dd').getByText(/^€/).innerText()
  return Math.round(Number(text.replace(/[€,]/g, '')) * 100)
}

test('an operator says where to, for how much, and is told what that means', () =>
  visitConsole(shop, '/console/destinations', async (page) => {
    const dialog = page.getByRole('dialog')
    await page.getByText('Everywhere, free and untaxed').waitFor()
    await page.getByRole('button', { name: 'New destination' }).click()
    await dialog.getByText('from now on the shop sends only to what is in the list').waitFor()
    await dialog.getByLabel('Country').selectOption('Austria')
    await dialog.getByLabel('Shipping').fill('much')
    await dialog.getByText('An amount like 4.90, please.').waitFor()
    assert.equal(await dialog.getByRole('button', { name: 'Save' }).isDisabled(), true)
    await dialog.getByLabel('Shipping').fill('9,5')
    await dialog.getByLabel('Free from').fill('90')
    await dialog.getByLabel('Tax in percent').fill('20')
    await dialog.getByRole('button', { name: 'Save' }).click()
    const row = page.getByRole('row').filter({ hasText: 'Austria' })
    await row.getByText('€9.50').waitFor()
    await row.getByText('€90.00').waitFor()
    await row.getByText('20%, in the price').waitFor()

    await page.getByRole('button', { name: 'Change Austria, EUR' }).click()
    await dialog.getByText('It replaces what holds there now.').waitFor()
    await dialog.getByLabel('Free from').fill('')
    await dialog.getByRole('button', { name: 'Save' }).click()
    await row.getByText('–', { exact: true }).waitFor()

    await page.getByRole('button', { name: 'Remove Austria, EUR' }).click()
    await dialog.getByText('the shop then sends everywhere again, free and untaxed').waitFor()
    await dialog.getByRole('button', { name: 'Remove' }).click()
    await page.getByText('Everywhere, free and untaxed').waitFor()
  }))

for (const look of LOOKS) {
  test(`on a ${look.device}, ${look.theme}: what is paid is told for the country that is chosen, and stays so`, async () => {
    await Promise.all([GERMANY, AMERICA].map(set))
    const { page, complaints, leave } = await visitor(shop, look)
    await fillCart(page, { token: await becomeCustomer(page) })
    await page.goto('/cart')
    await page.getByText('Plus shipping').waitFor()
    await page.getByText('Total before tax').waitFor()
    await page.getByRole('link', { name: 'Check out' }).click()
    await heading(page, 'Where does it go?')

    const country = page.getByRole('combobox', { name: 'Country' })
    assert.deepEqual(await country.locator('option').allInnerTexts(), ['Germany', 'United States'])
    const summary = page.getByRole('complementary', { name: 'What you are buying' })
    await summary.getByText('€4.90').waitFor()
    await summary.getByText('Includes tax of').waitFor()
    await country.selectOption('United States')
    await summary.getByText('€30.00').waitFor()
    const [subtotal, tax, total] = [await cents(summary, 'Subtotal'), await cents(summary, 'Tax'), await cents(summary, 'Total')]
    assert.equal(tax, Math.round((subtotal + 3000) * 0.0825))
    assert.equal(total, subtotal + 3000 + tax)
    await assertAccessible(page)

    await enterDetails(page)
    await page.reload()
    await heading(page, 'All as you want it?')
    const button = page.getByRole('button', { name: /^Order and pay/ })
    assert.equal(Math.round(Number((await button.innerText()).replace(/[^\d.]/g, '')) * 100), total)
    await button.click()
    await heading(page, 'It is yours')
    assert.equal(await cents(page.getByRole('main'), 'Shipping'), 3000)
    assert.equal(await cents(page.getByRole('main'), 'Total'), total)
    assert.deepEqual(complaints, [])
    await leave()
  })
}

test('a country that is not served any more is said at the address, where another one is chosen', async () => {
  await Promise.all([GERMANY, AMERICA].map(set))
  const { page, complaints, leave } = await visitor(shop)
  await beginCheckout(page)
  await enterDetails(page)
  await page.getByRole('button', { name: /^Order and pay/ }).waitFor()
  await remove('DE')
  await page.getByRole('button', { name: /^Order and pay/ }).click()
  await heading(page, 'Where does it go?')
  await page.getByText('We do not send anything to this country at the moment.').waitFor()
  const country = page.getByRole('combobox', { name: 'Country' })
  assert.equal(await country.getAttribute('aria-invalid'), 'true')
  assert.equal(await country.evaluate((element) => element === globalThis.document.activeElement), true)
  assert.equal(await page.getByLabel('Full name').inputValue(), ADDRESS.fullName)
  const summary = page.getByRole('complementary', { name: 'What you are buying' })
  await summary.getByText('–', { exact: true }).first().waitFor()

  await page.getByRole('button', { name: 'On to the payment' }).click()
  await heading(page, 'Where does it go?')
  await country.selectOption('United States')
  await page.getByText('We do not send anything to this country at the moment.').waitFor({ state: 'detached' })
  await page.getByRole('button', { name: 'On to the payment' }).click()
  await page.getByRole('button', { name: 'On to the review' }).click()
  await page.getByRole('button', { name: /^Order and pay/ }).click()
  await heading(page, 'It is yours')
  assert.deepEqual(complaints, [])
  await leave()
})

test('nothing jumps while the charges are reckoned', async () => {
  await Promise.all([GERMANY, AMERICA].map(set))
  const { page, leave } = await visitor(shop)
  await beginCheckout(page)
  const summary = page.getByRole('complementary', { name: 'What you are buying' })
  await summary.getByText('€4.90').waitFor()
  const { height } = await summary.locator('dl').boundingBox()
  let answer
  const isHeld = new Promise((resolve) => (answer = resolve))
  await page.route('**/graphql', async (route) => {
    if (route.request().postDataJSON().operationName === 'Charges') await isHeld
    await route.continue()
  })
  await page.reload()
  await summary.locator('dl[aria-busy=true]').waitFor()
  assert.equal((await summary.locator('dl').boundingBox()).height, height)
  answer()
  await summary.getByText('€4.90').waitFor()
  assert.equal((await summary.locator('dl').boundingBox()).height, height)
  await page.unrouteAll({ behavior: 'wait' })
  await leave()
})
