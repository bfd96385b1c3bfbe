// A staff member from the invitation to a login with a second factor. The tests run in order, and add only their own
// account, role and order to the shared shop.
import assert from 'node:assert/strict'
import { createHmac, randomUUID } from 'node:crypto'
import { after, before, test } from 'node:test'
import { assertAccessible } from '../support/accessible.js'
import { caller, placeOwnOrder, visitConsole } from '../support/operator.js'
import { load, settled } from '../support/settled.js'
import { openShop, visitor } from '../support/shop.js'

const NAME = `staff-${randomUUID()}`
const EMAIL = `${NAME}@staff.example`
const PASSWORD = 'correct-horse'

let shop, admin, member, page
/** The errors in the gateway's responses to the staff member. */
const errors = []

before(async () => {
  shop = await openShop({ shared: true })
  admin = await caller(shop, 'admin@prost.example', 'admin-password')
  member = await visitor(shop)
  page = member.page
  page.on('response', async (response) => {
    if (response.url().endsWith('/graphql')) errors.push(...((await response.json().catch(() => null))?.errors ?? []))
  })
})
after(() => shop?.close())

const navigation = () => page.getByRole('navigation', { name: 'Console navigation' })
const heading = (name) => page.getByRole('heading', { level: 1, name })
const press = (within, name) => within.getByRole('button', { name, exact: true }).click()

/** Includes the sub-entries of closed entries. */
const links = () => navigation().getByRole('link', { includeHidden: true })

/** The names of the navigation's links, without their counts. */
const pageNames = async () => (await links().allTextContents()).map((text) => text.split(/\d/)[0].trim())

/** Opens every page of the navigation, and asserts that none asked for anything forbidden. */
async function visitEveryPage() {
  for (const link of await links().all()) {
    await link.click()
    await navigation().locator(`[aria-current=page][href="${await link.getAttribute('href')}"]`).waitFor()
    await settled(page)
  }
  assert.deepEqual(errors.filter(({ extensions }) => extensions?.code === 'FORBIDDEN'), [])
}

/** The current code of an authenticator app (RFC 6238) for a Base32 secret. */
function totp(secret) {
  const bits = [...secret].map((letter) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0')).join('')
  const key = Buffer.from(bits.match(/.{8}/g).map((byte) => parseInt(byte, 2)))
  const counter = Buffer.alloc(8)
  counter.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000)))
  const hash = createHmac('sha1', key).update(counter).digest()
  return String((hash.readUInt32BE(hash[19] & 0xf) & 0x7fffffff) % 1_000_000).padStart(6, '0')
}

test('an invitation creates a staff account, once', async () => {
  let link
  await visitConsole(shop, '/console/staff', async (adminPage) => {
    await press(adminPage, 'Invite staff')
    const dialog = adminPage.getByRole('dialog')
    await dialog.getByLabel('Email').fill(EMAIL)
    await dialog.getByRole('combobox').selectOption({ label: 'Fulfilment' })
    await press(dialog, 'Invite')
    link = await dialog.locator('code').innerText()
    await press(dialog, 'Done')
    await adminPage.getByRole('region', { name: 'Open invitations' }).getByText(EMAIL).waitFor()
  })
  const path = `/invitation${new URL(link).hash}`

  await page.goto(path)
  await page.getByLabel('Username').fill(NAME)
  await page.getByLabel('Password').fill(PASSWORD)
  await assertAccessible(page)
  await press(page, 'Accept invitation')
  await heading('Overview').waitFor()

  await page.goto(path)
  await page.getByText('This invitation is invalid').waitFor()
})

test('Fulfilment sees only its pages, without an error', async () => {
  await load(page, '/console')
  const names = await pageNames()
  for (const name of ['Orders', 'Returns', 'Products', 'Settings']) assert.ok(names.includes(name), `${name} in ${names}`)
  for (const name of ['Customers', 'Discounts', 'Reports']) assert.ok(!names.includes(name), name)
  assert.equal(await page.getByRole('main').getByText('Net sales').count(), 0)
  await visitEveryPage()
  const topic = (name) => page.getByRole('main').getByRole('link', { name, exact: true })
  await topic('Your security').waitFor()
  for (const name of ['Staff', 'System']) assert.equal(await topic(name).count(), 0, name)

  await page.goto('/console/customers')
  await heading('No access').waitFor()
})

test('Fulfilment ships an order, but cannot refund it', async () => {
  const shopper = await visitor(shop)
  const id = await placeOwnOrder(shopper.page)
  await shopper.leave()

  await load(page, `/console/orders/${id}`)
  await page.getByRole('button', { name: 'Mark as shipped' }).waitFor()
  assert.equal(await page.getByRole('button', { name: /^(Refund|Cancel)/ }).count(), 0)
  await press(page, 'Mark as shipped')
  await press(page.getByRole('dialog'), 'Mark as shipped')
  await page.getByRole('heading', { name: 'Parcel 1' }).waitFor()

  // The storefront lists the member's own orders, not those of all customers.
  await load(page, '/orders')
  assert.equal(await page.locator('main a[href^="/orders/"]').count(), 0)
  assert.deepEqual([errors, member.complaints], [[], []])
})

test('another role applies without a new login', async () => {
  const { createStaffRole } = await admin('mutation ($input: CreateStaffRoleInput!) { createStaffRole(input: $input) { role { id } } }', {
    input: { name: NAME, permissions: ['CUSTOMERS_READ', 'DISCOUNTS_READ', 'SETTINGS_READ', 'SYSTEM_READ'] },
  })
  const { staffMembers } = await admin('{ staffMembers { id email } }')
  await load(page, '/console')
  await admin('mutation ($input: SetStaffRoleInput!) { setStaffRole(input: $input) { userErrors { code } } }', {
    input: { userId: staffMembers.find(({ email }) => email === EMAIL).id, roleId: createStaffRole.role.id },
  })

  await navigation().getByRole('link', { name: 'Customers' }).waitFor()
  await page.waitForURL('**/console/discounts')
  await settled(page)
  // The overview's polls were refused once, when the token changed.
  errors.length = 0
  await visitEveryPage()
})

test('with two-factor authentication, the login asks for a code', async () => {
  await page.goto('/console/security')
  await press(page, 'Set up two-factor authentication')
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Password').fill(PASSWORD)
  await press(dialog, 'Continue')
  await dialog.getByRole('img', { name: /^QR code/ }).waitFor()
  await assertAccessible(page)
  await dialog.getByLabel('Authentication code').fill(totp(await dialog.locator('code').innerText()))
  await press(dialog, 'Turn on')
  await page.getByText('You have 10 recovery codes left.').waitFor()
  const recoveryCode = await page.getByRole('region', { name: 'Save your recovery codes' }).getByRole('listitem').first().innerText()

  await member.context.clearCookies()
  await page.goto('/console/security')
  await page.getByLabel('Email').fill(EMAIL)
  await page.getByLabel('Password').fill(PASSWORD)
  await press(page.getByRole('main'), 'Log in')
  await page.getByLabel('Authentication code').fill('12345')
  await press(page.getByRole('main'), 'Log in')
  await page.getByRole('main').getByRole('alert').waitFor()
  await page.getByLabel('Authentication code').fill(recoveryCode)
  await press(page.getByRole('main'), 'Log in')
  await page.getByText('You have 9 recovery codes left.').waitFor()
})
