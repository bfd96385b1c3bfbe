// Shopper actions that set up tests and screenshots, mostly through the API.
import { randomUUID } from 'node:crypto'

export const ADDRESS = { fullName: 'Ada Lovelace', line1: 'Hauptstraße 1', postalCode: '10115', city: 'Berlin' }

/** Sends a GraphQL request with the browser's cookies, and stores those of the response. No page needs to be loaded. */
export async function ask(page, query, variables = {}, token = null) {
  // No keep-alive: the server may close an idle connection just as it is reused.
  const headers = { Connection: 'close', ...(token && { Authorization: `Bearer ${token}` }) }
  const response = await page.request.post('/graphql', { headers, data: { query, variables } })
  const { data, errors } = await response.json()
  if (errors) throw new Error(JSON.stringify(errors))
  return data
}

/** Registers a customer and returns the token. The browser is logged in from the next page load. */
export async function becomeCustomer(page, email) {
  const name = `ada-${randomUUID()}`
  const input = { email: email ?? `${name}@prost.example`, username: name, password: 'correct-horse' }
  const { registerUser } = await ask(
    page,
    'mutation ($input: RegisterUserInput!) { registerUser(input: $input) { token } }',
    { input },
  )
  return registerUser.token
}

/** Runs a function in the page. If none is open yet, opens the shop's cheapest document. */
async function runInShop(page, work, argument) {
  if (page.url() === 'about:blank') await page.goto('/robots.txt')
  return page.evaluate(work, argument)
}

/** Returns an admin's token without changing the browser's session. */
export async function adminToken(page) {
  const query = 'mutation ($input: LoginUserInput!) { loginUser(input: $input) { token } }'
  const input = { email: 'admin@prost.example', password: 'admin-password' }
  return runInShop(
    page,
    async (body) => {
      const headers = { 'Content-Type': 'application/json' }
      const response = await fetch('/graphql', { method: 'POST', credentials: 'omit', headers, body })
      return (await response.json()).data.loginUser.token
    },
    JSON.stringify({ query, variables: { input } }),
  )
}

/** A product with enough stock. */
export async function anyProduct(page) {
  const { products } = await ask(
    page,
    '{ products(first: 20, sort: NAME, filter: { inStock: true }) { edges { node { id name stockQuantity } } } }',
  )
  return products.edges.map(({ node }) => node).find(({ stockQuantity }) => stockQuantity > 5)
}

/** Puts a product into a cart: a guest's, kept in the browser, or that of a token's owner. */
export async function fillCart(page, { product, quantity = 1, token = null } = {}) {
  const { id } = product ?? (await anyProduct(page))
  const { addToCart } = await ask(
    page,
    'mutation ($input: AddToCartInput!) { addToCart(input: $input) { cart { id } } }',
    { input: { productId: id, quantity } },
    token,
  )
  if (!token) await runInShop(page, (cart) => localStorage.setItem('prost.cart', cart), addToCart.cart.id)
  return addToCart.cart.id
}

/** Registers a customer, fills the cart, and opens the checkout. */
export async function beginCheckout(page, { email, ...options } = {}) {
  const token = await becomeCustomer(page, email)
  await fillCart(page, { ...options, token })
  await page.goto('/checkout')
  await page.getByLabel('Full name').waitFor()
  return token
}

/** Fills an anonymous cart, opens the checkout from the cart page, and enters an email address, which it returns. */
export async function beginAsGuest(page, email = `guest-${randomUUID()}@prost.example`) {
  await fillCart(page)
  await page.goto('/cart')
  await page.getByRole('link', { name: 'Check out' }).click()
  await page.getByLabel('Email').fill(email)
  return email
}

/** Enters the address and payment method. */
export async function enterDetails(page, method = 'Visa ending in 4242') {
  await page.getByLabel('Full name').fill(ADDRESS.fullName)
  await page.getByLabel('Street and house number').fill(ADDRESS.line1)
  await page.getByLabel(/Postal code|ZIP code/).fill(ADDRESS.postalCode)
  await page.getByLabel('City').fill(ADDRESS.city)
  if ((await page.getByRole('combobox', { name: 'Country' }).inputValue()) === 'US') {
    await page.getByRole('combobox', { name: 'State' }).selectOption('New York')
  }
  await page.getByRole('radio', { name: method }).click()
}

/** Types a discount or gift card code. The checkout shows its field on request. */
export async function typeCode(page, code) {
  const [field, fold] = ['textbox', 'button'].map((role) => page.getByRole('main').getByRole(role, { name: /^Discount code/ }))
  await field.or(fold).click()
  await field.fill(code)
}

/** Enters the details, and waits for the quote that follows the typing. */
export async function enterAndQuote(page) {
  const isQuote = (request) => request.postDataJSON()?.variables?.address?.city === ADDRESS.city
  await Promise.all([page.waitForEvent('requestfinished', isQuote), enterDetails(page)])
}

/** Page content, which loads when the browser is idle or a part scrolls into view. */
const CONTENT_QUERIES = ['Offers', 'PageLinks', 'PriceTerms', 'VariantDetails']

/** Lists the page's GraphQL requests from now on. `Order` counts once, because its repeats depend on the time that the order takes. */
export function recordOperations(page) {
  const names = []
  page.on('request', function record(request) {
    if (request.isNavigationRequest()) return page.off('request', record)
    const name = request.url().endsWith('/graphql') && request.postDataJSON().operationName
    if (name && !CONTENT_QUERIES.includes(name) && !(name === 'Order' && names.includes(name))) names.push(name)
  })
  return names
}

/** Places an order, and waits for its outcome. */
export async function buy(page, method, outcome = 'Order confirmed', email = undefined) {
  await beginCheckout(page, { email })
  await enterDetails(page, method)
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await page.getByRole('heading', { level: 1, name: outcome }).waitFor()
}
