// Checkout, from browsing to a confirmed or failed order.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, before, describe, test } from 'node:test'
import { adminToken, anyProduct, ask, beginCheckout, buy, enterDetails, fillCart } from '../shopper.js'
import { focusIsOn } from './keys.js'
import { LOOKS, PHONE, openShop, visitor } from './shop.js'

let shop
before(async () => (shop = await openShop()))
after(() => shop?.close())

const cartButton = (page, count) => page.getByRole('button', { name: `Cart, ${count}` })
const order = (page) => page.getByRole('button', { name: /^Pay now/ }).click()
const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()

for (const look of LOOKS) {
  test(`on a ${look.device}, ${look.theme}: browse, search, register, buy, and watch it being confirmed`, async () => {
    const { page, complaints, leave } = await visitor(shop, look)
    await page.goto('/')
    await page.getByRole('combobox').fill('kabinett')
    await page.keyboard.press('Enter')
    await page.getByRole('main').getByRole('link', { name: /Kabinett/ }).first().click()
    await page.getByRole('button', { name: 'Add to cart' }).first().click()
    await page.getByRole('dialog', { name: 'Your cart' }).getByRole('link', { name: 'Check out' }).click()
    await page.getByRole('link', { name: 'Create account' }).click()
    await heading(page, 'Create account')
    const name = `ada-${randomUUID()}`
    await page.getByLabel('Email').fill(`${name}@prost.example`)
    await page.getByLabel('Name').fill(name)
    await page.getByLabel('Password').fill('correct-horse')
    await page.getByRole('button', { name: 'Create account' }).click()
    await heading(page, 'Shipping address')
    await enterDetails(page)
    await order(page)
    await heading(page, 'Order confirmed')
    await page.getByText('Payments · after').waitFor()
    await cartButton(page, 'empty').waitFor()
    await page.goto('/orders')
    await page.getByRole('listitem').filter({ hasText: 'Kabinett' }).getByText('Confirmed').filter({ visible: true }).first().waitFor()
    assert.deepEqual(complaints, [])
    await leave()
  })
}

test('on a phone, the steps validate, keep their input and follow the URL and the focus', async () => {
  const { page, leave } = await visitor(shop, { device: 'phone' })
  const focused = () => page.evaluate(() => globalThis.document.activeElement.textContent)
  await beginCheckout(page)
  await page.goto('/checkout/review')
  await page.waitForURL('**/checkout/address')

  await page.getByRole('button', { name: 'Continue to payment' }).click()
  const name = page.getByLabel('Full name')
  await page.getByText('Enter a full name').waitFor()
  assert.equal(await name.getAttribute('aria-invalid'), 'true')
  await focusIsOn(page, name)

  await name.fill('Grace Hopper')
  await page.reload()
  await heading(page, 'Shipping address')
  assert.equal(await name.inputValue(), 'Grace Hopper')

  await enterDetails(page)
  assert.equal(await focused(), 'Review your order')
  const summary = await page.getByRole('complementary', { name: 'Order summary' }).boundingBox()
  const button = await page.getByRole('button', { name: /^Pay now/ }).boundingBox()
  assert.ok(summary.y + summary.height <= button.y, 'the summary is above the pay button')

  await page.goBack()
  await page.waitForURL('**/checkout/payment')
  await page.reload()
  await heading(page, 'Payment')
  await page.getByRole('button', { name: 'Review order' }).click()
  await order(page)
  await heading(page, 'Order confirmed')
  assert.equal(await focused(), 'Order confirmed', 'the focused heading announces the outcome')

  await page.goBack()
  await page.getByRole('main').getByRole('link', { name: 'View orders' }).click()
  await heading(page, 'Your orders')
  await leave()
})

test('on a phone, a declined payment restores the cart and offers another method', async () => {
  const { page, complaints, leave } = await visitor(shop, PHONE)
  await buy(page, 'Visa ending in 0002', 'Your payment was declined')
  await cartButton(page, '1 item').waitFor()
  await page.getByText('Cart restored', { exact: true }).waitFor()
  await page.getByRole('link', { name: 'Use another payment method' }).click()
  assert.equal(await page.getByRole('radio', { name: 'Visa ending in 4242' }).isChecked(), true, 'another method is preselected')
  await page.getByRole('button', { name: 'Review order' }).click()
  await order(page)
  await heading(page, 'Order confirmed')
  assert.deepEqual(complaints, [])
  await leave()
})

test('an item that sold out during checkout fails the order and is marked in the cart', async () => {
  const { page, leave } = await visitor(shop)
  await page.goto('/')
  const [product, admin] = [await anyProduct(page), await adminToken(page)]
  await beginCheckout(page, { product })
  await enterDetails(page)
  const setStock = (setTo) =>
    ask(
      page,
      'mutation ($input: AdjustStockInput!) { adjustStock(input: $input) { product { id } } }',
      { input: { productId: product.id, setTo, reason: 'Test: sold elsewhere' } },
      admin,
    )
  await setStock(0)
  await order(page)
  await heading(page, 'Out of stock')
  await page.getByRole('link', { name: 'View cart' }).click()
  await page.getByText('This item is sold out.').waitFor()
  await setStock(product.stockQuantity)
  await leave()
})

test('cart lines are changed, removed and restored, and show price changes', async () => {
  const { page, complaints, leave } = await visitor(shop)
  await page.goto('/')
  const product = await anyProduct(page)
  await fillCart(page, { product })
  await page.goto('/cart')
  const quantity = page.getByRole('spinbutton', { name: `Quantity of ${product.name}` })
  await page.getByRole('button', { name: 'Increase quantity' }).click({ clickCount: 3 })
  await cartButton(page, '4 items').waitFor()
  await page.getByRole('button', { name: `Remove ${product.name}` }).click()
  await cartButton(page, 'empty').waitFor()
  const undo = page.getByRole('button', { name: 'Undo' })
  await undo.waitFor()
  await page.keyboard.press('Enter')
  await cartButton(page, '4 items').waitFor()
  assert.equal(await quantity.inputValue(), '4')

  const admin = await adminToken(page)
  const { product: before } = await ask(page, 'query ($id: ID!) { product(id: $id) { price { amount currencyCode } } }', {
    id: product.id,
  })
  const setPrice = (price) =>
    ask(
      page,
      'mutation ($input: UpdateProductInput!) { updateProduct(input: $input) { product { id } } }',
      { input: { id: product.id, price } },
      admin,
    )
  await setPrice({ ...before.price, amount: '1.11' })
  await page.reload()
  await page.getByText('The price has dropped. You pay only €1.11').waitFor()
  await setPrice({ ...before.price, amount: '911.11' })
  await page.reload()
  await page.getByText('The price has changed to').waitFor()
  await page.getByRole('button', { name: 'Accept new price' }).click()
  await page.getByText('Each €911.11').waitFor()
  await cartButton(page, '4 items').waitFor()
  await setPrice(before.price)
  assert.deepEqual(complaints, [])
  await leave()
})

describe('a lost connection', () => {
  /** How many orders the customer has. */
  async function orders(page, token) {
    const result = await ask(page, '{ orders(first: 10) { edges { node { id } } } }', {}, token)
    return result.orders.edges.length
  }

  const isCheckout = (request) => request.postData()?.includes('mutation Checkout') ?? false

  test('that drops the response does not order twice', async () => {
    const { page, leave } = await visitor(shop)
    const token = await beginCheckout(page)
    await enterDetails(page)
    // The request reaches the server, but its response is lost.
    let isFirst = true
    await page.route('**/graphql', async (route) => {
      if (!isCheckout(route.request()) || !isFirst) return route.continue()
      isFirst = false
      await route.fetch()
      await route.abort()
    })
    await order(page)
    await page.getByRole('alert').filter({ hasText: 'We couldn’t confirm that your order was received' }).waitFor()
    // The page resends it automatically.
    await heading(page, 'Order confirmed')
    assert.equal(await orders(page, token), 1)
    await leave()
  })

  test('followed by a reload does not order twice', async () => {
    const { page, leave } = await visitor(shop)
    const token = await beginCheckout(page)
    await enterDetails(page)
    const drop = async (route) => {
      if (!isCheckout(route.request())) return route.continue()
      await route.fetch()
      await route.abort()
    }
    await page.route('**/graphql', drop)
    await order(page)
    await page.getByRole('button', { name: 'Resend order' }).waitFor()
    await page.unroute('**/graphql', drop)
    await page.reload()
    await heading(page, 'Order confirmed')
    assert.equal(await orders(page, token), 1)
    await leave()
  })

  test('is not followed by a resend after the cart has changed', async () => {
    const { page, leave } = await visitor(shop)
    const token = await beginCheckout(page)
    await enterDetails(page)
    const drop = (route) => (isCheckout(route.request()) ? route.abort() : route.continue())
    await page.route('**/graphql', drop)
    await order(page)
    await page.getByRole('button', { name: 'Resend order' }).waitFor()
    const { me } = await ask(page, '{ me { cart { items { id } } } }', {}, token)
    const twice = { itemId: me.cart.items[0].id, quantity: 2 }
    const change = 'mutation($input: UpdateCartItemInput!) { updateCartItem(input: $input) { userErrors { code } } }'
    await ask(page, change, { input: twice }, token)
    await page.unroute('**/graphql', drop)
    await page.reload()
    await page.getByRole('button', { name: /^Pay now/ }).waitFor()
    assert.equal(await orders(page, token), 0)
    await order(page)
    await heading(page, 'Order confirmed')
    assert.equal(await orders(page, token), 1)
    await leave()
  })

  test('is followed by a resend once the browser is online again', async () => {
    const { page, context, leave } = await visitor(shop)
    const token = await beginCheckout(page)
    await enterDetails(page)
    await context.setOffline(true)
    await order(page)
    await page.getByRole('button', { name: 'Resend order' }).waitFor()
    await context.setOffline(false)
    await heading(page, 'Order confirmed')
    assert.equal(await orders(page, token), 1)
    await leave()
  })
})
