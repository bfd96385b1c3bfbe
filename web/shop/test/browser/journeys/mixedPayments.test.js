// One order with a gift card and two PayPal payments, from checkout through an edit and an exchange to its return.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { beginCheckout, enterDetails, typeCode } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { openMailbox } from '../support/mailbox.js'
import { caller, logInAsOperator, until, untilOffered } from '../support/operator.js'
import { openPayPal } from '../support/paypal.js'
import { openShop, PHONE, visitor } from '../support/shop.js'

const euros = (amount) => ({ amount, currencyCode: 'EUR' })

let shop, paypal, mailbox, operator
before(async () => {
  paypal = await openPayPal()
  mailbox = await openMailbox()
  shop = await openShop({ settings: ({ origin }) => ({ ...paypal.env, SMTP_URL: mailbox.url, MAIL_FROM: 'orders@shop.test', SHOP_URL: origin }) })
  operator = await caller(shop, 'admin@prost.example', 'admin-password')
  const input = { countryCode: 'DE', shipping: euros('4.90'), taxPercent: '19', taxIncluded: true }
  await operator('mutation ($input: SetDestinationInput!) { setDestination(input: $input) { userErrors { code } } }', { input })
})
after(async () => {
  await shop?.close()
  mailbox?.close()
  paypal?.close()
})

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()
const press = (scope, name) => scope.getByRole('button', { name, exact: true }).click()

async function createShirt(size, price, groupId) {
  const input = { name: 'Shirt', sku: `SHIRT-${size}`, price: euros(price), stockQuantity: 5, options: [{ name: 'Size', value: size }], groupId }
  const query = 'mutation ($input: CreateProductInput!) { createProduct(input: $input) { product { id name groupId } } }'
  return (await operator(query, { input })).createProduct.product
}

/** Opens the dialog behind a button, fills it in, and confirms it. */
async function act(page, name, { fill, confirm = name } = {}) {
  const dialog = page.getByRole('dialog')
  await press(page.getByRole('main'), name)
  await fill?.(dialog)
  await press(dialog, confirm)
  await dialog.waitFor({ state: 'detached' })
}

async function createGiftCard(staff, amount) {
  await logInAsOperator(staff, '/console/gift-cards')
  await press(staff, 'Create gift card')
  await staff.getByLabel('Amount in EUR').fill(amount)
  await press(staff.getByRole('dialog'), 'Create gift card')
  return staff.getByRole('dialog').locator('code').innerText()
}

/** The gift card's balance, and the cents that PayPal holds. */
async function money(code) {
  const query = 'mutation ($code: String!) { checkGiftCard(input: { code: $code }) { giftCard { balance { amount } } } }'
  return [(await operator(query, { code })).checkGiftCard.giftCard.balance.amount, await paypal.netCents()]
}

test('after a swap, an exchange and a full return, the gift card and both PayPal payments get their amounts back', async () => {
  const medium = await createShirt('M', '50.00')
  const large = await createShirt('L', '60.00', medium.groupId)
  const tall = await createShirt('XL', '60.00', medium.groupId)
  // Together they take 40% off.
  await operator(`mutation {
    createPriceList(input: { name: "Sale", currencyCode: "EUR", percentOff: "20" }) { userErrors { code } }
    createDiscount(input: { target: ORDER, percent: "25", code: "SPRING" }) { userErrors { code } }
  }`)
  // The phone has only the link from an email.
  const visitors = [await visitor(shop), await visitor(shop), await visitor(shop, PHONE)]
  const [staff, page, phone] = visitors.map((each) => each.page)
  const code = await createGiftCard(staff, '20')
  await untilOffered(operator, 'giftCards')

  await beginCheckout(page, { product: medium })
  await enterDetails(page, 'PayPal')
  await typeCode(page, 'SPRING')
  await press(page, 'Apply')
  await page.getByRole('button', { name: 'Pay now · €34.90' }).waitFor()
  await typeCode(page, code.toLowerCase())
  await press(page, 'Apply')
  await page.getByText('Left to pay').waitFor()
  await assertAccessible(page)
  await press(page, 'Pay now · €14.90')
  await press(page, 'Pay')
  await heading(page, 'Order confirmed')
  assert.deepEqual(await money(code), ['0.00', 1490])

  const path = new URL(page.url()).pathname
  await staff.goto(`/console${path}`)
  const swap = async (dialog) => {
    await press(dialog, 'Swap variant')
    await dialog.getByRole('button', { name: large.name }).click()
    await dialog.getByRole('status').filter({ hasText: /Customer pays\s*€6\.00/ }).waitFor()
  }
  await act(staff, 'Edit', { fill: swap, confirm: 'Update order' })

  const link = () => mailbox.emails.find((email) => email.includes('40.90'))?.match(/\/orders\/[\w-]+\/view#token=[\w.]+/)[0]
  await until(link)
  await phone.goto(link())
  await phone.getByRole('heading', { name: 'Balance due: €6.00' }).waitFor()
  await phone.getByText(/^Total\s*€40\.90$/).waitFor()
  await assertAccessible(phone)
  await press(phone, 'Pay with PayPal')
  await press(phone, 'Pay')
  await phone.getByText('€6.00 paid').waitFor()
  assert.deepEqual(await money(code), ['0.00', 2090])

  await staff.reload()
  await act(staff, 'Mark as shipped')
  const exchange = async (dialog) => {
    await dialog.getByRole('radio', { name: 'Exchange now' }).click()
    await press(dialog, 'Receive and continue')
    await press(dialog, 'Choose replacement')
    await dialog.getByRole('button', { name: tall.name }).click()
  }
  await act(staff, 'Return or exchange', { fill: exchange, confirm: 'Exchange items' })
  await staff.getByText('Replacement to ship').waitFor()
  await page.reload()
  await heading(page, 'Exchange confirmed')
  await page.getByText(/-R1: exchanged/).waitFor()
  for (const main of [page, staff].map((each) => each.getByRole('main'))) {
    await main.getByRole('link', { name: tall.name }).waitFor()
    assert.equal(await main.getByRole('link', { name: 'Shirt' }).count(), 1)
    const text = await main.innerText()
    assert.match(text, /Subtotal\s+€48\.00[^]+SPRING\)\s+-€12\.00[^]+Total\s+€40\.90\s.+\s€6\.53\s+Amount paid\s+€40\.90/)
    assert.doesNotMatch(text, /refunded|refund initiated|Balance due/i)
  }
  await until(() => mailbox.emails.some((email) => /Shirt.{1,8}XL/.test(email)))
  assert.deepEqual(mailbox.emails.filter((email) => /^Subject: .*return/im.test(email)), [])

  await act(staff, 'Mark as shipped')
  await page.reload()
  await act(page, 'Request a return', { fill: (dialog) => dialog.getByRole('radio', { name: 'Wrong size' }).click(), confirm: 'Request return' })
  await staff.reload()
  await act(staff, 'Approve return')
  await act(staff, 'Mark as received')
  const withShipping = async (dialog) => {
    await dialog.getByLabel('Refund shipping').check()
    await dialog.getByText('€40.90').first().waitFor()
  }
  await act(staff, 'Refund return', { fill: withShipping })

  await page.reload()
  await heading(page, 'Order closed')
  await page.getByRole('link', { name: tall.name }).waitFor()
  for (const amount of ['€20.00', '€14.90', '€6.00']) await page.getByText(`${amount} refunded on`).waitFor()
  assert.deepEqual(await money(code), ['20.00', 0])
  const complaints = visitors.flatMap((each) => each.complaints).filter((text) => !text.startsWith(`asked for ${paypal.url}/`))
  assert.deepEqual(complaints, [])
})
