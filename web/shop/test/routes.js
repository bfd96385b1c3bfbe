import { placeOwnOrder, showOrder } from './browser/support/operator.js'
import { ask, becomeCustomer, beginAsGuest, beginCheckout, buy, enterDetails, fillCart } from './shopper.js'

/** An id that does not exist. */
const NOWHERE = '01a1f86a-0000-7000-8000-000000000000'

/** The demo's pages whose speed is measured. */
export const firstPages = { home: '/', category: '/collections/wine', product: '/products/sunday-roast' }

// Every distinct storefront page, for screenshots and accessibility checks. `prepare` gets the page at its `path`, and
// brings it into the state to check. Without a `path`, it opens a page itself.
export const routes = [
  { name: 'home', path: '/' },
  { name: 'sections', path: '/preview', prepare: showSections },
  { name: 'newsletter', path: '/newsletter#expired', prepare: confirmExpiredLink },
  { name: 'reminder', path: '/reminders/stock#token=expired' },
  { name: 'categories', path: '/collections' },
  { name: 'category', path: '/collections/wine' },
  { name: 'products-search', path: '/products?q=riesling' },
  {
    name: 'product-zoom',
    path: '/products/sunday-roast',
    prepare: async (page) => {
      await page.getByRole('button', { name: 'Enlarge image' }).click()
      await page.getByRole('dialog').getByRole('button', { name: 'Zoom in' }).click()
    },
  },
  { name: 'product', path: '/products/sunday-roast', prepare: (page) => page.getByRole('radio', { name: '1 kg' }).click() },
  {
    name: 'search-suggestions',
    path: '/cart',
    prepare: async (page) => {
      await page.getByRole('combobox').fill('ries')
      await page.getByRole('option').first().waitFor()
    },
  },
  { name: 'products-empty', path: '/products?q=nothing-of-the-kind' },
  {
    name: 'login-to-order',
    path: '/login?next=/checkout',
    prepare: (page) => page.getByRole('link', { name: 'Continue as guest' }).waitFor(),
  },
  {
    name: 'forgotten-password',
    path: '/forgotten-password',
    prepare: (page) => page.getByText('Contact the shop to reset your password').waitFor(),
  },
  { name: 'reset-password', path: '/reset-password' },
  { name: 'setup', path: '/setup' },
  { name: 'invitation', path: '/invitation#expired' },
  {
    name: 'register-errors',
    path: '/register',
    prepare: async (page) => {
      await page.getByRole('button', { name: 'Create account' }).click()
      await page.getByText('Enter a valid email address.').waitFor()
    },
  },
  { name: 'cart-empty', path: '/cart' },
  { name: 'cart', prepare: showCart },
  {
    name: 'cart-drawer',
    prepare: async (page) => {
      await fillCart(page)
      await page.goto('/login')
      await page.getByRole('button', { name: 'Cart, 1 item' }).click()
      await page.getByRole('dialog').getByRole('link', { name: 'Check out' }).waitFor()
    },
  },
  {
    name: 'checkout',
    prepare: async (page) => {
      await beginCheckout(page)
      await enterDetails(page)
    },
  },
  {
    name: 'checkout-errors',
    prepare: async (page) => {
      await beginAsGuest(page, '')
      await page.getByRole('button', { name: /^Pay now/ }).click()
      await page.getByText('Enter a valid email address.').waitFor()
    },
  },
  { name: 'order', prepare: showOrder },
  {
    name: 'order-awaiting-payment',
    prepare: async (page) => {
      await buy(page, 'Card or wallet', 'Test payment')
      await page.getByRole('link', { name: 'Back to the shop' }).click()
      await page.getByRole('button', { name: /^Complete payment/, disabled: false }).waitFor()
    },
  },
  {
    name: 'order-cancel',
    prepare: async (page) => {
      await showOrder(page)
      await page.getByRole('button', { name: 'Cancel order' }).click()
      await page.getByRole('dialog').waitFor()
    },
  },
  {
    name: 'order-address',
    prepare: async (page) => {
      await showOrder(page)
      await page.getByRole('button', { name: 'Edit address' }).click()
      await page.getByRole('dialog').getByLabel('City').waitFor()
    },
  },
  {
    name: 'order-declined',
    prepare: (page) => showOrder(page, 'pm_card_chargeDeclined', 'Your payment was declined'),
  },
  {
    name: 'orders',
    prepare: async (page) => {
      await placeOwnOrder(page)
      await page.goto('/orders')
      await page.getByRole('heading', { level: 1, name: 'Your orders' }).waitFor()
      await page.getByRole('listitem').getByText('Confirmed').filter({ visible: true }).nth(1).waitFor()
    },
  },
  {
    name: 'account',
    prepare: async (page) => {
      await becomeCustomer(page)
      await page.goto('/account')
      await page.getByRole('heading', { name: 'Your data' }).waitFor()
    },
  },
  {
    name: 'break-it',
    path: '/break-it',
    prepare: async (page) => {
      await page.getByRole('button', { name: 'Decline a payment' }).click()
      await page.getByText('Nothing was charged.').waitFor()
    },
  },
  { name: 'not-found', path: '/no/such/page', status: 404 },
  {
    name: 'product-gone',
    status: 404,
    path: `/products/${NOWHERE}`,
    prepare: async (page) => {
      await page.getByRole('heading', { level: 1, name: 'Product not found' }).waitFor()
      await page.waitForFunction(() => document.title === 'Product not found · Prost')
    },
  },
  {
    name: 'products-fault',
    path: '/login',
    prepare: async (page) => {
      await page.route('**/graphql', (route) => route.fulfill({ json: { errors: [{ message: 'nobody is there' }] } }))
      await page.getByRole('link', { name: 'Prost, home page' }).click()
      await page.getByRole('main').getByRole('button', { name: 'Try again' }).waitFor()
    },
  },
  { name: 'cart-trouble', prepare: showTroubledCart },
  {
    name: 'orders-empty',
    prepare: async (page) => {
      await becomeCustomer(page)
      await page.goto('/orders')
      await page.getByRole('heading', { name: 'No orders yet' }).waitFor()
    },
  },
  {
    name: 'order-unknown',
    prepare: async (page) => {
      await becomeCustomer(page)
      await page.goto(`/orders/${NOWHERE}`)
      await page.getByText('This order was not found in your account.').waitFor()
    },
  },
  {
    name: 'account-address',
    prepare: async (page) => {
      await becomeCustomer(page)
      await page.goto('/account')
      await page.getByRole('button', { name: 'Add address' }).click()
      await page.getByRole('dialog').getByLabel('City').waitFor()
    },
  },
  {
    name: 'account-email',
    prepare: async (page) => {
      await becomeCustomer(page)
      await page.goto('/account')
      await page.getByLabel('Email').fill('grace@prost.example')
      await page.getByText('You stay logged in on your other devices.').waitFor()
    },
  },
  {
    name: 'account-delete',
    prepare: async (page) => {
      await buy(page)
      await page.goto('/account')
      await page.getByRole('button', { name: 'Delete account' }).click()
      await page.getByRole('dialog').getByText('The erasure waits for these orders').waitFor()
    },
  },
  {
    name: 'denied',
    prepare: async (page) => {
      await becomeCustomer(page)
      await page.goto('/console')
      await page.getByRole('heading', { level: 1, name: 'No access' }).waitFor()
    },
  },
]

/** The kinds of section that the demo's home page lacks. */
async function showSections(page) {
  const { imageUrl } = (await ask(page, '{ products(first: 1) { edges { node { imageUrl } } } }')).products.edges[0].node
  const link = { title: 'Our wines', url: '/collections/wine' }
  const content = { text: 'From small growers.', imageUrl, link, questions: [{ question: 'Do you ship abroad?', answer: 'Yes.' }], products: [] }
  const sections = ['HERO', 'IMAGE_WITH_TEXT', 'FAQ', 'CONTACT_FORM', 'NEWSLETTER'].map((kind) => ({ kind, ...content }))
  await page.evaluate((message) => globalThis.postMessage(message), { type: 'preview', sections })
  await page.getByText('Do you ship abroad?').click()
}

async function confirmExpiredLink(page) {
  await page.getByRole('button', { name: 'Confirm subscription' }).click()
  await page.getByRole('alert').getByText('This link is invalid or has expired.').waitFor()
}

async function showCart(page) {
  await fillCart(page)
  await page.goto('/cart')
  await page.getByRole('link', { name: 'Check out' }).waitFor()
}

/** Mocks a cart line whose price has risen and which is sold out, because other tests share the shop. */
async function showTroubledCart(page) {
  await fillCart(page, { token: await becomeCustomer(page) })
  await page.route('**/graphql', async (route) => {
    if (!route.request().postData()?.includes('query CurrentCart')) return route.continue()
    const response = await route.fetch()
    const body = await response.json()
    const line = body.data.me?.cart?.items[0]
    if (line) line.product = { ...line.product, price: { ...line.product.price, amount: '99.00' }, stockQuantity: 0, inStock: false }
    return route.fulfill({ response, json: body })
  })
  await page.goto('/cart')
  await page.getByText('This item is sold out.').waitFor()
}
