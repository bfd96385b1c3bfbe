// A guest opens the link in the confirmation email on another device.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { ask } from '../shopper.js'
import { openMailbox } from './mailbox.js'
import { numberOf, placeOrder, until } from './operator.js'
import { openShop, visitor } from './shop.js'

let shop, mailbox
before(async () => {
  mailbox = await openMailbox()
  shop = await openShop({ settings: { SMTP_URL: mailbox.url, MAIL_FROM: 'orders@shop.test', SHOP_URL: 'http://127.0.0.1' } })
})
after(async () => {
  await shop?.close()
  mailbox?.close()
})

test('the link shows the order without a login, until the guest deletes the account', async () => {
  const desktop = await visitor(shop)
  const start = 'mutation { continueAsGuest(input: { email: "anna@prost.example" }) { token } }'
  const { continueAsGuest } = await ask(desktop.page, start)
  const guest = (query, variables) => ask(desktop.page, query, variables, continueAsGuest.token)
  const id = await placeOrder(guest)
  const number = await numberOf(guest, id)
  const confirmation = () => mailbox.emails.find((email) => email.includes(`Subject: Order ${number} confirmed`))
  await until(confirmation)
  const [link, token] = confirmation().match(/\/orders\/[\w-]+\/view#token=([\w.]+)/)

  const { page, complaints, leave } = await visitor(shop, { device: 'phone' })
  const sent = []
  page.on('request', (request) => sent.push(request.url().split('#')[0], request.headers().referer ?? ''))
  await page.goto(link)
  await page.getByRole('heading', { level: 1, name: 'Order confirmed' }).waitFor()
  await page.getByText(`Order ${number},`).waitFor()
  await page.getByText('Anna Ohm').waitFor()
  await page.getByRole('link', { name: 'Open in your account' }).click()
  await page.waitForURL(/\/login/)
  assert.deepEqual([...sent, page.url()].filter((url) => url.includes(token)), [])

  await guest('mutation { deleteAccount(input: {}) { userErrors { code } } }')
  await page.goto(link)
  await page.getByText('This link is invalid or has expired.').waitFor()
  assert.equal(await page.getByText('Anna Ohm').count(), 0)
  assert.deepEqual(complaints, [])
  await Promise.all([leave(), desktop.leave()])
})
