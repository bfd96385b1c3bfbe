// Content pages, the terms that an order accepts, and the withdrawal form.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { anyProduct, beginCheckout, enterDetails } from '../../shopper.js'
import { assertAccessible } from '../support/accessible.js'
import { openMailbox } from '../support/mailbox.js'
import { caller, until, visitConsole } from '../support/operator.js'
import { openShop, visitor } from '../support/shop.js'

let shop, mailbox, operator
before(async () => {
  mailbox = await openMailbox()
  shop = await openShop({ settings: ({ origin }) => ({ SMTP_URL: mailbox.url, MAIL_FROM: 'orders@shop.test', SHOP_URL: origin }) })
  operator = await caller(shop, 'admin@prost.example', 'admin-password')
})
after(async () => {
  await shop?.close()
  mailbox?.close()
})

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()

async function changeTerms(markdown) {
  const { page } = await operator('{ page(slug: "terms-of-sale") { version } }')
  const input = { slug: 'terms-of-sale', title: 'Terms of sale', kind: 'TERMS', markdown, published: true, expectedVersion: page.version }
  const { savePage } = await operator('mutation ($input: SavePageInput!) { savePage(input: $input) { userErrors { code } } }', { input })
  assert.deepEqual(savePage.userErrors, [])
}

test('an order keeps the terms that the shopper accepted', async () => {
  await visitConsole(shop, '/console/pages/new', async (page) => {
    await page.getByLabel('Title').fill('Terms of sale')
    await page.getByLabel('Type').selectOption('Terms')
    await page.getByRole('button', { name: 'Show source' }).click()
    await page.getByRole('textbox', { name: 'Content' }).fill('# First edition')
    await page.getByRole('button', { name: 'Show editor' }).click()
    await page.getByRole('heading', { level: 2, name: 'First edition' }).waitFor()
    await page.getByRole('button', { name: 'Save' }).click()
    await page.getByRole('link', { name: 'Terms of sale' }).click()
    await page.getByLabel('Content').fill('My edition')
    await changeTerms('Their edition')
    await page.getByRole('button', { name: 'Save' }).click()
    await page.getByRole('button', { name: 'Keep my changes' }).click()
    await heading(page, 'Pages')
  })

  const { page, complaints, leave } = await visitor(shop, { device: 'phone' })
  await beginCheckout(page)
  await enterDetails(page)
  await page.getByText('you accept our terms').waitFor()
  await assertAccessible(page)
  const link = page.getByRole('main').getByRole('link', { name: 'Terms of sale' })
  const outdated = await link.getAttribute('href')
  await changeTerms('Accepted edition')
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await page.getByText('Our terms have changed').waitFor()
  await until(async () => (await link.getAttribute('href')) !== outdated)
  await page.getByRole('button', { name: /^Pay now/ }).click()
  await heading(page, 'Order confirmed')

  await changeTerms('Later edition')
  await page.getByRole('link', { name: 'Terms for this order' }).click()
  await page.getByText('Accepted edition').waitFor()
  await page.getByRole('contentinfo').getByRole('link', { name: 'Terms of sale' }).click()
  await page.getByText('Later edition').waitFor()
  await assertAccessible(page)
  assert.deepEqual(complaints, [])
  await leave()
})

test('without JavaScript, a published page shows its content, and a draft does not exist', async () => {
  const save = 'mutation ($input: SavePageInput!) { savePage(input: $input) { userErrors { code } } }'
  for (const [slug, published] of [['about', true], ['plans', false]]) {
    const input = { slug, title: 'Tea & <Co>', kind: 'OTHER', markdown: 'Since **1990**', published }
    assert.deepEqual((await operator(save, { input })).savePage.userErrors, [])
  }
  const input = { name: 'Next season', sku: 'NEXT-1', price: { amount: '1.00', currencyCode: 'EUR' }, draft: true }
  const { createProduct } = await operator('mutation ($input: CreateProductInput!) { createProduct(input: $input) { product { id } } }', { input })

  const get = (path) => fetch(shop.origin + path)
  const html = await (await get('/pages/about')).text()
  for (const part of ['>Tea &amp; &lt;Co&gt;</h1>', '<strong>1990</strong>', `rel="canonical" href="${shop.origin}/pages/about"`]) {
    assert.ok(html.includes(part), part)
  }
  for (const path of ['/pages/plans', '/products/next-season', `/products/${createProduct.product.id}`]) {
    assert.equal((await get(path)).status, 404, path)
  }
  const sitemap = await (await get('/sitemap.xml')).text()
  assert.match(sitemap, /\/pages\/about</)
  assert.doesNotMatch(sitemap, /\/pages\/plans|next-season/)
})

test('a product shows its safety information and what its price includes', async () => {
  const { page, complaints, leave } = await visitor(shop)
  const { id } = await anyProduct(page)
  await visitConsole(shop, `/console/products/${id}`, async (editor) => {
    await editor.getByRole('heading', { name: 'Product safety' }).click()
    await editor.getByLabel('Safety information').fill('Keep away from <children>')
    await editor.getByRole('button', { name: 'Save', exact: true }).click()
    await editor.getByText('All changes saved').waitFor()
  })
  await page.goto(`/products/${id}`)
  await page.getByText('Keep away from <children>').waitFor()
  await page.getByText(/(Incl|Excl)\. shipping/).waitFor()
  assert.deepEqual(complaints, [])
  await leave()
})

test('a withdrawal with a mistyped order number is acknowledged and reaches staff', async () => {
  await operator('mutation { updateShop(input: { withdrawalForm: true, notificationEmails: ["staff@shop.test"] }) { userErrors { code } } }')
  const { page, complaints, leave } = await visitor(shop, { device: 'phone' })
  await page.goto('/cart')
  await page.getByRole('link', { name: 'Withdraw from contract here' }).click()
  await page.getByLabel('Full name').fill('Ines Probst')
  await page.getByLabel('Order number').fill('P-1OOOO1')
  await page.getByLabel('Email for the receipt').fill('ines@prost.example')
  await assertAccessible(page)
  await page.getByRole('button', { name: 'Continue' }).click()
  await page.getByRole('button', { name: 'Confirm withdrawal' }).click()
  await page.getByRole('heading', { name: 'We have received your withdrawal' }).waitFor()
  await assertAccessible(page)
  const emailWith = (subject) => mailbox.emails.find((email) => email.includes(`Subject: ${subject}`))
  await until(() => emailWith('We have received your withdrawal') && emailWith('Withdrawal for order P-1OOOO1'))
  assert.match(emailWith('We have received your withdrawal'), /Order number: P-1OOOO1[^]*Received: .*\d:\d\d.*UTC/)
  assert.deepEqual(complaints, [])
  await leave()

  await visitConsole(shop, '/console/withdrawals', async (staff) => {
    await staff.getByText('No order has this number').waitFor()
    await assertAccessible(staff)
    await staff.getByRole('button', { name: 'Mark as done' }).click()
    await staff.getByRole('dialog').getByRole('button', { name: 'Mark as done' }).click()
    await staff.getByText('No withdrawals').waitFor()
  })
})
