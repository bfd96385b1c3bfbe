// Checkout, from browsing to a confirmed or failed order.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, before, describe, test } from 'node:test'
import { adminToken, anyProduct, ask, beginCheckout, buy, enterDetails, fillCart } from '../shopper.js'
import { LOOKS, openShop, visitor } from './shop.js'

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

test('the step stands in the URL, and takes the focus along', async () => {
  const { page, leave } = await visitor(shop)
  await beginCheckout(page)
  await page.goto('/checkout/review')
  await page.waitForURL('**/checkout/address')
  await enterDetails(page)
  const focused = () => page.evaluate(() => globalThis.document.activeElement.textContent)
  assert.equal(await focused(), 'Review your order')
  await page.goBack()
  await page.waitForURL('**/checkout/payment')
  await page.reload()
  await heading(page, 'Payment')
  await page.getByRole('button', { name: 'Review order' }).click()
  await order(page)
  await heading(page, 'Order confirmed')
  assert.equal(await focused(), 'Order confirmed', 'the heading that was focused first tells how it ends')
  await leave()
})

test('on a phone, what is bought stands before the button that buys it', async () => {
  const { page, leave } = await visitor(shop, { device: 'phone' })
  await beginCheckout(page)
  await enterDetails(page)
  const goods = await page.getByRole('complementary', { name: 'Order summary' }).boundingBox()
  const button = await page.getByRole('button', { name: /^Pay now/ }).boundingBox()
  assert.ok(goods.y + goods.height <= button.y)
  await leave()
})

test('a half-entered address survives a reload, and who goes back after ordering finds the order', async () => {
  const { page, leave } = await visitor(shop)
  await beginCheckout(page)
  await page.getByLabel('Full name').fill('Grace Hopper')
  await page.reload()
  await heading(page, 'Shipping address')
  assert.equal(await page.getByLabel('Full name').inputValue(), 'Grace Hopper')
  await enterDetails(page)
  await order(page)
  await heading(page, 'Order confirmed')
  await page.goBack()
  await page.getByRole('main').getByRole('link', { name: 'View orders' }).click()
  await heading(page, 'Your orders')
  await leave()
})

test('errors stand beside their field, and the first one gets the focus', async () => {
  const { page, leave } = await visitor(shop)
  await beginCheckout(page)
  await page.getByRole('button', { name: 'Continue to payment' }).click()
  const name = page.getByLabel('Full name')
  await page.getByText('Enter a full name').waitFor()
  assert.equal(await name.getAttribute('aria-invalid'), 'true')
  assert.equal(await name.evaluate((element) => element === globalThis.document.activeElement), true)
  await enterDetails(page)
  await leave()
})

for (const look of LOOKS) {
  test(`on a ${look.device}, ${look.theme}: a declined payment restores the cart and offers another method`, async () => {
    const { page, complaints, leave } = await visitor(shop, look)
    await buy(page, 'Visa ending in 0002', 'Your payment was declined')
    await cartButton(page, '1 item').waitFor()
    await page.getByText('Cart restored', { exact: true }).waitFor()
    await page.getByRole('link', { name: 'Use another payment method' }).click()
    assert.equal(await page.getByRole('radio', { name: 'Visa ending in 4242' }).isChecked(), true, 'another way comes first')
    await page.getByRole('button', { name: 'Review order' }).click()
    await order(page)
    await heading(page, 'Order confirmed')
    assert.deepEqual(complaints, [])
    await leave()
  })
}

test('a cart that came back and one that was begun meanwhile become one', async () => {
  const { page, leave } = await visitor(shop)
  const token = await beginCheckout(page)
  await enterDetails(page, 'Visa ending in 0002')
  await order(page)
  await page.getByRole('link', { name: 'Use another payment method' }).waitFor()
  await cartButton(page, '1 item').waitFor()
  await fillCart(page, { token })
  await page.evaluate(() => window.dispatchEvent(new Event('blur')))
  await page.evaluate(() => window.dispatchEvent(new Event('focus')))
  await cartButton(page, '2 items').waitFor()
  await leave()
})

for (const look of LOOKS) {
  test(`on a ${look.device}, ${look.theme}: an item that sold out during checkout fails the order and is marked in the cart`, async () => {
    const { page, leave } = await visitor(shop, look)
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
}

describe('a lost connection', () => {
  /** How many orders the customer has. */
  async function orders(page, token) {
    const result = await ask(page, '{ orders(first: 10) { edges { node { id } } } }', {}, token)
    return result.orders.edges.length
  }

  const isCheckout = (request) => request.postData()?.includes('mutation Checkout') ?? false

  for (const look of LOOKS) {
    test(`that loses the answer to an order does not order twice, on a ${look.device}, ${look.theme}`, async () => {
      const { page, leave } = await visitor(shop, look)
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
  }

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

  test('does not resend the order after the cart has changed', async () => {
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

  test('resends the order once the browser is online again', async () => {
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
