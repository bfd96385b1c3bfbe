// The admin console: products, categories, orders, messages and customers.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, describe, test } from 'node:test'
import { closeWhenDone } from '../support/consoleJourneys.js'
import { focusIsOn, keys } from '../support/keys.js'
import {
  caller,
  discardAll,
  emptyOutbox,
  fillOutbox,
  logIn,
  numberOf,
  placeOrder,
  poison,
  stick,
  stickMany,
  unsend,
  unstickAll,
  until,
  visitConsole,
} from '../support/operator.js'
import { openShop, visitor } from '../support/shop.js'

// A PNG of one green pixel.
const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==',
  'base64',
)

let shop, operator, customer
before(async () => {
  shop = await openShop()
  operator = await caller(shop, 'admin@prost.example', 'admin-password')
  customer = await caller(shop, 'demo@prost.example', 'demo-password')
})
after(() => shop?.close())

/** The text that a field's `aria-describedby` points to. */
const descriptionOf = (field) =>
  field.evaluate((input) => document.getElementById(input.getAttribute('aria-describedby')).textContent.trim())

/** The listed products without variants: the others show the totals of all variants, whichever matched. */
const productsOn = (page) =>
  page.locator('tbody tr', { hasNotText: /\d+ variants/ }).evaluateAll((rows) =>
    rows.map(({ cells: [, , name, , stock, , , price] }) => ({
      name: name.innerText,
      stock: stock.innerText,
      price: parseFloat(price.innerText.replace('€', '')),
    })),
  )
const areCheapestFirst = (products) =>
  products.length > 1 && products.every(({ price }, index) => index === 0 || products[index - 1].price <= price)
const areSoldOut = (products) => products.length > 0 && products.every(({ stock }) => stock === 'Out of stock')

/** Runs `work` in this shop's console. */
const withConsole = (path, work) => visitConsole(shop, path, work)

test('a customer is denied access, and offered another login', async () => {
  const { page, leave } = await visitor(shop)
  await logIn(page, 'demo@prost.example', 'demo-password', '/console/orders')
  await page.getByRole('heading', { name: 'No access' }).waitFor()
  await page.getByRole('link', { name: 'Log in with another account' }).click()
  await page.waitForURL((url) => url.pathname === '/login' && url.searchParams.get('next') === '/console/orders')
  await leave()
})

describe('products', () => {
  const SKU = 'TEST-001'

  test('a product is created with an image after its validation errors are fixed', () =>
    withConsole('/console/products/new', async (page) => {
      await page.getByRole('button', { name: 'Save' }).click()
      await page.getByText('Enter a title.').waitFor()
      await page.getByText('Enter an amount like 12.50.').waitFor()

      await page.getByLabel('Title', { exact: true }).fill('Test Tonic')
      await page.getByLabel('SKU').fill('BEE-TRI-330')
      await page.getByLabel('Price', { exact: true }).fill('2,40')
      await page.locator('input[type=file]').first().setInputFiles({ name: 'tonic.png', mimeType: 'image/png', buffer: PIXEL })
      await page.getByRole('img', { name: 'Image 1' }).waitFor()
      await page.getByRole('button', { name: 'Save' }).click()
      await page.getByText('Another product has this SKU.').waitFor()
      await page.getByLabel('SKU').fill(SKU)
      await page.getByRole('button', { name: 'Save' }).click()
      await page.getByRole('heading', { level: 1, name: 'Test Tonic' }).waitFor()
      const image = page.getByRole('img', { name: 'Image 1' })
      await image.scrollIntoViewIfNeeded()
      const loaded = await image.evaluate((element) => element.decode().then(() => element.currentSrc))
      assert.match(loaded, /\/pictures\/[0-9a-f]{64}\.png\?size=200$/)
    }))

  test('a product and its stock are edited by keyboard', () =>
    withConsole(`/console/products?q=${SKU}`, async (page) => {
      const { tab, enter } = keys(page)
      await page.getByRole('link', { name: 'Test Tonic' }).waitFor()
      await enter(page.getByRole('link', { name: 'Test Tonic' }))
      const description = page.getByLabel('Description', { exact: true })
      await description.waitFor()
      await tab(description)
      await page.keyboard.type('Bitter.')
      await enter(page.getByRole('button', { name: 'Save' }))
      await page.getByText('All changes saved').waitFor()

      await enter(page.getByRole('button', { name: 'Stock adjustments and history' }), 'Shift+Tab')
      await page.getByLabel('Counted on hand').waitFor()
      await tab(page.getByLabel('Counted on hand'))
      await page.keyboard.type('40')
      await tab(page.getByLabel('Reason'))
      await page.getByText('Afterwards: 40 on hand, 40 available').waitFor()
      await page.keyboard.type('Found behind the door')
      await page.keyboard.press('Enter')
      await page.getByRole('listitem').filter({ hasText: 'Found behind the door' }).filter({ hasText: '+40' }).waitFor()
    }))

  test('concurrent edits are merged', () =>
    withConsole(`/console/products?q=${SKU}`, async (page) => {
      await page.getByRole('link', { name: 'Test Tonic' }).click()
      await page.getByLabel('Quantity', { exact: true }).waitFor()
      await page.getByLabel('Description', { exact: true }).fill('Bitter, on purpose.')

      const { products } = await operator(`{ products(first: 1, filter: { q: "${SKU}" }) { edges { node { id } } } }`)
      await operator('mutation ($input: UpdateProductInput!) { updateProduct(input: $input) { product { id } } }', {
        input: { id: products.edges[0].node.id, name: 'Test Tonic Extra' },
      })

      await page.getByRole('button', { name: 'Save' }).click()
      await page.getByText('Someone else changed this product').waitFor()
      await page.getByRole('button', { name: 'Keep my changes' }).click()
      await page.getByRole('button', { name: 'Save' }).click()
      await page.getByText('All changes saved').waitFor()
      assert.equal(await page.getByLabel('Title', { exact: true }).inputValue(), 'Test Tonic Extra')
      assert.equal(await page.getByLabel('Description', { exact: true }).inputValue(), 'Bitter, on purpose.')
    }))

  test('sorting and filters are kept in the URL', () =>
    withConsole('/console/products?stock=low', async (page) => {
      const price = page.getByRole('columnheader', { name: 'Sort by: Price' })
      await until(async () => (await productsOn(page)).length > 1)
      assert.ok(!areCheapestFirst(await productsOn(page)))
      await price.getByRole('button').click()
      await page.waitForURL(/sort=PRICE_ASC/)
      await until(async () => areCheapestFirst(await productsOn(page)))
      assert.equal(await price.getAttribute('aria-sort'), 'ascending')
      await page.getByLabel('Stock').selectOption('out')
      await page.waitForURL(/stock=out/)
      await until(async () => areSoldOut(await productsOn(page)))

      // The URL alone restores the list.
      const shown = await productsOn(page)
      assert.ok(areCheapestFirst(shown), JSON.stringify(shown))
      await page.reload()
      await until(async () => areSoldOut(await productsOn(page)))
      assert.deepEqual(await productsOn(page), shown)
      assert.equal(await page.getByLabel('Stock').inputValue(), 'out')
      assert.equal(await price.getAttribute('aria-sort'), 'ascending')
    }))
})

test('a category is created and renamed, and can be deleted only if it is empty', () =>
  withConsole('/console/categories', async (page) => {
    await page.getByRole('main').getByLabel('Name').fill('Tonics')
    await page.getByRole('button', { name: 'Create category' }).click()
    const dialog = page.getByRole('dialog')
    await page.getByRole('link', { name: 'Tonics' }).click()
    await page.getByRole('heading', { level: 1, name: 'Tonics' }).waitFor()
    await page.getByRole('main').getByLabel('Name').fill('Coffee')
    await page.getByRole('button', { name: 'Save' }).click()
    await page.getByText('A category with this name already exists at this level.').waitFor()
    await page.getByRole('main').getByLabel('Name').fill('Bitters')
    await page.getByRole('button', { name: 'Save' }).click()
    await page.getByText('All changes saved').waitFor()
    await page.getByRole('main').getByRole('link', { name: 'Categories' }).click()

    await page.getByRole('button', { name: 'Delete “Coffee”' }).click()
    await dialog.getByText('products are still in it').waitFor()
    assert.ok(await dialog.getByRole('button', { name: 'Delete' }).isDisabled())
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: 'Delete “Bitters”' }).click()
    await dialog.getByRole('button', { name: 'Delete' }).click()
    await page.getByRole('link', { name: 'Bitters' }).waitFor({ state: 'detached' })
  }))

describe('orders', () => {
  test('an order is found by email, shipped, delivered and refunded', async () => {
    const id = await placeOrder(customer)
    await withConsole('/console/orders', async (page) => {
      await page.getByRole('search', { name: /Order number/ }).getByRole('searchbox').fill('demo@prost.example')
      await page.waitForURL(/q=demo/)
      await page.getByRole('link', { name: await numberOf(customer, id) }).click()
      await page.getByRole('heading', { name: `Order ${await numberOf(customer, id)}` }).waitFor()

      await page.getByRole('button', { name: 'Mark as shipped' }).click()
      await page.getByRole('dialog').getByRole('button', { name: 'Mark as shipped' }).click()
      await page.getByRole('button', { name: 'Mark as delivered' }).click()
      await page.getByRole('dialog').getByRole('button', { name: 'Mark as delivered' }).click()
      await page.getByText('Delivered', { exact: true }).first().waitFor()

      await page.getByRole('button', { name: 'Refund', exact: true }).click()
      await page.getByRole('radio', { name: 'An amount of the whole order' }).click()
      const amount = page.getByLabel('Amount in EUR')
      await amount.fill('1000000')
      await amount.and(page.locator('[aria-invalid="true"]')).waitFor()
      assert.match(await descriptionOf(amount), /^Enter a refund amount of up to €[\d.,]+\.$/)
      await amount.fill('1')
      await amount.and(page.locator('[aria-invalid="false"]')).waitFor()
      await page.getByLabel('Reason').fill('A broken bottle')
      await page.getByRole('dialog').getByRole('button', { name: 'Refund' }).click()
      await page.getByText('€1.00 was refunded by admin.').waitFor()
      await page.getByText('Partially refunded').first().waitFor()
    })
  })

  test('an order is inspected and cancelled by keyboard', async () => {
    await placeOrder(customer)
    await withConsole('/console/orders', async (page) => {
      const { tab, enter } = keys(page)
      await page.getByRole('row').nth(1).waitFor()
      await enter(page.getByRole('row').nth(1).getByRole('link'))

      const details = page.getByRole('link', { name: 'Technical details' })
      await details.waitFor()
      await enter(details)
      await page.getByRole('option').first().waitFor()
      await tab(page.getByRole('option'))
      await page.keyboard.press('ArrowRight')
      await page.keyboard.press('Enter')
      const event = page.getByRole('region').filter({ has: page.getByRole('heading', { name: 'Payload' }) })
      await focusIsOn(page, event)
      await enter(event.getByRole('button', { name: 'Close' }))
      await event.waitFor({ state: 'detached' })
      await focusIsOn(page, page.locator('[role=option][tabindex="0"]'))

      const ship = page.getByRole('button', { name: 'Mark as shipped' })
      await page.goBack()
      await ship.waitFor()
      await enter(ship)
      const dialog = page.getByRole('dialog')
      await enter(dialog.getByRole('button', { name: 'Cancel', exact: true }))
      await dialog.waitFor({ state: 'detached' })
      await focusIsOn(page, ship)

      await enter(page.getByRole('button', { name: 'Cancel order' }))
      await enter(dialog.getByRole('button', { name: 'Cancel order' }))
      await page.getByText('Cancelled', { exact: true }).waitFor()
    })
  })

  test('a stuck order is found and retried', async () => {
    const id = await placeOrder(customer, 'pm_card_chargeDeclined')
    await stick(shop, id)
    await withConsole('/console/messages', async (page) => {
      await page.getByRole('link', { name: /^Stuck orders/ }).click()
      await page.getByRole('link', { name: await numberOf(customer, id) }).click()
      await page.getByText('Pending compensation').waitFor()
      await page.getByRole('button', { name: 'Retry' }).click()
      await page.getByRole('dialog').getByRole('button', { name: 'Retry' }).click()
      await page.getByText('Retried a stuck order').waitFor()
      await page.getByText('Pending compensation').waitFor({ state: 'detached' })
      await page.getByText('Failed', { exact: true }).first().waitFor()
    })
  })
})

describe('more than 100 stuck orders', () => {
  before(async () => stickMany(shop, await placeOrder(customer, 'pm_card_chargeDeclined'), 101))
  after(() => unstickAll(shop))

  test('are counted as 100+ and paged', () =>
    withConsole('/console/messages', async (page) => {
      await page.getByRole('link', { name: /^Stuck orders 100\+/ }).click()
      await page.getByRole('link', { name: 'Stuck sagas 100+ need attention' }).waitFor()
      assert.equal(await page.getByRole('main').getByRole('searchbox').count(), 0, 'nothing narrows this list')
      const links = page.getByRole('table').getByRole('link')
      const [first, second] = [[], []]
      for (const names of [first, second]) {
        await links.nth(24).waitFor()
        names.push(...(await links.allTextContents()))
        await page.getByRole('link', { name: 'Next page' }).click()
        await page.getByRole('link', { name: names[0], exact: true }).waitFor({ state: 'detached' })
      }
      assert.deepEqual([first.length, second.length], [25, 25])
      assert.equal(second.filter((name) => first.includes(name)).length, 0)
      await page.getByRole('link', { name: 'Previous page' }).click()
      await page.getByRole('link', { name: second[0], exact: true }).waitFor()
    }))
})

describe('messages', () => {
  test('a dead letter is replayed by keyboard, fails again, and is discarded with a reason', async () => {
    const { eventId, deadLetterCount } = await poison(operator)
    await withConsole(`/console/messages/dead?about=${eventId}`, async (page) => {
      const { enter } = keys(page)
      const deadLetter = page.getByRole('row').nth(1).getByRole('link')
      await deadLetter.waitFor()
      await enter(deadLetter)
      await page.getByRole('region', { name: 'Message' }).waitFor()
      await enter(page.getByRole('button', { name: 'Replay' }))
      await page.getByText('This affects 1 message.').waitFor()
      const dialog = page.getByRole('dialog')
      await enter(dialog.getByRole('button', { name: 'Replay' }))
      await page.getByText('1 message replayed.').waitFor()
      await enter(dialog.getByRole('button', { name: 'Close' }).nth(1))
      await dialog.waitFor({ state: 'detached' })

      // The message is still malformed, so it is dead-lettered again.
      await page.goto(`/console/messages/dead?about=${eventId}`)
      await page.getByRole('row').nth(deadLetterCount).waitFor()
      await page.getByLabel('Select all on this page').click()
      await page.getByRole('button', { name: /^Discard/ }).click()
      await page.getByLabel('Reason for the audit log').fill('A test')
      await page.getByRole('dialog').getByRole('button', { name: 'Discard' }).click()
      await closeWhenDone(page)
      await page.getByText('No dead letters match your search').waitFor()

      await page.goto('/console/messages/audit')
      await page.getByRole('cell', { name: 'Discarded a dead letter' }).first().waitFor()
      await page.getByRole('cell', { name: 'A test' }).first().waitFor()
      await page.getByRole('cell', { name: 'admin@prost.example' }).first().waitFor()
    })
  })

  test('replay and discard are disabled while a new filter loads', async () => {
    const { eventId, deadLetterCount } = await poison(operator)
    const others = await poison(operator)
    await withConsole('/console/messages/dead', async (page) => {
      await page.getByRole('row').nth(deadLetterCount + others.deadLetterCount).waitFor()
      let respond
      const responded = new Promise((resolve) => (respond = resolve))
      await page.route('**/graphql', async (route) => {
        const { operationName, variables } = route.request().postDataJSON()
        if (operationName === 'DeadLetters' && variables.about) await responded
        await route.continue()
      })
      await page.getByRole('main').getByRole('searchbox').fill(eventId)
      await page.waitForURL(/about=/)
      for (const act of ['Replay', 'Discard']) {
        await page.getByRole('main').getByRole('button', { name: act, disabled: true }).waitFor()
      }
      respond()
      await page.getByRole('main').getByRole('button', { name: 'Discard', disabled: false }).waitFor()
      assert.equal(await page.getByRole('row').count(), 1 + deadLetterCount)
    })
    await discardAll(operator)
  })

  test('dead letters are filtered by queue, and replaying all can be stopped', async () => {
    const { deadLetterCount, queues } = await poison(operator)
    assert.ok(deadLetterCount > 1, 'of several queues')
    await withConsole('/console/messages', async (page) => {
      await page.getByRole('row').filter({ hasText: queues[0] }).getByRole('link', { name: '1' }).click()
      await page.waitForURL((url) => url.searchParams.get('queue') === queues[0])
      await page.getByRole('row').nth(1).waitFor()
      assert.equal(await page.getByRole('row').count(), 2, 'a heading and one dead letter')
      await page.getByLabel('Queue').selectOption('All queues (' + deadLetterCount + ')')
      await page.getByRole('row').nth(deadLetterCount).waitFor()

      // Delays the second round until Stop was pressed.
      let rounds = 0
      let resume
      const stopped = new Promise((resolve) => (resume = resolve))
      await page.route('**/graphql', async (route) => {
        const { query, variables } = route.request().postDataJSON()
        if (query.includes('replayDeadLetters') && !variables.input.dryRun && ++rounds === 2) await stopped
        await route.continue()
      })
      await page.getByRole('button', { name: 'Replay all' }).click()
      await page.getByText(`This affects ${deadLetterCount} messages.`).waitFor()
      await page.getByRole('dialog').getByRole('button', { name: 'Replay' }).click()
      await page.getByRole('progressbar').waitFor()
      await page.getByText('1 message replayed.').waitFor()
      await page.getByRole('dialog').getByRole('button', { name: 'Stop' }).click()
      resume()
      await page.getByText('Stopped early.').waitFor()
      await page.getByRole('dialog').getByRole('link', { name: 'View audit log' }).click()
      await page.getByRole('cell', { name: 'Replayed a dead letter' }).first().waitFor()
    })
  })

  test('unsent events are paged, and filtered by service and status', async () => {
    await fillOutbox(shop, 30)
    await withConsole('/console/messages/outbox', async (page) => {
      const events = page.getByRole('list', { name: 'Unsent events' }).getByRole('listitem')
      await page.getByRole('combobox', { name: 'Service' }).selectOption('products')
      await page.getByRole('list', { name: 'Outbox summary' }).getByText('30 failed').waitFor()
      await events.nth(24).waitFor()
      assert.equal(await events.count(), 25)
      await page.getByRole('link', { name: 'Next page' }).click()
      await events.nth(24).waitFor({ state: 'detached' })
      await events.nth(4).waitFor()
      assert.equal(await events.count(), 5)
      await page.getByRole('link', { name: 'Previous page' }).click()
      await events.nth(24).waitFor()
      await page.getByRole('combobox', { name: 'Status' }).selectOption('Pending')
      await page.getByText('No events match these filters.').waitFor()
    }).finally(() => emptyOutbox(shop))
  })

  test('the outbox filters still work after an invalid cursor', () =>
    withConsole('/console/messages/outbox?after=nowhere&service=products', async (page) => {
      await page.getByRole('main').getByRole('button', { name: 'Try again' }).waitFor()
      await page.getByRole('combobox', { name: 'Service' }).selectOption('')
      await page.getByText('All events have been sent.').waitFor()
      await page.getByRole('main').getByRole('button', { name: 'Try again' }).waitFor({ state: 'detached' })
      await page.getByRole('combobox', { name: 'Status' }).selectOption('Failed')
      await page.getByText('No events match these filters.').waitFor()
    }))

  test('a failed event is inspected, resent, and discarded with a reason', async () => {
    const [sent, givenUp] = [await placeOrder(customer), await placeOrder(customer)]
    await unsend(shop, sent)
    await withConsole('/console/messages/outbox', async (page) => {
      await page.getByRole('link', { name: 'OrderConfirmed' }).click()
      assert.match(await page.getByRole('region', { name: 'Message' }).innerText(), new RegExp(sent))
      await page.getByText('orders.events → order.confirmed').waitFor()
      await page.getByRole('button', { name: 'Resend' }).click()
      await page.getByRole('dialog').getByRole('button', { name: 'Resend' }).click()
      await page.getByText('This event is no longer in the outbox.').waitFor()
      await page.getByText('Resent an event').waitFor()

      await unsend(shop, givenUp)
      await page.goto('/console/messages/outbox')
      await page.getByRole('listitem').filter({ hasText: 'OrderConfirmed' }).getByRole('button', { name: 'Discard' }).click()
      await page.getByLabel('Reason for the audit log').fill('Everybody has it already')
      await page.getByRole('dialog').getByRole('button', { name: 'Discard' }).click()
      await page.getByRole('link', { name: 'OrderConfirmed' }).waitFor({ state: 'detached' })
      await page.goto('/console/messages/audit')
      await page.getByRole('cell', { name: 'Everybody has it already' }).waitFor()
    })
  })
})

describe('customers', () => {
  test('are tagged and exported, and the admin role is granted and removed, except from the last admin', () =>
    withConsole('/console/customers', async (page) => {
      await page.getByRole('search', { name: 'Name, email, phone or address' }).getByRole('searchbox').fill('demo@')
      await page.waitForURL(/q=demo/)
      await page.getByRole('row', { name: 'demo@prost.example' }).getByRole('checkbox').click()
      await page.getByRole('button', { name: 'Edit tags' }).click()
      await page.getByRole('dialog').getByLabel('Add tags').fill('Fair')
      await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click()
      await page.getByRole('table').getByText('Fair').waitFor()
      const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Export selected' }).click()])
      assert.match(await readFile(await file.path(), 'utf8'), /^[^\n]+\n[^\n]*demo@prost.example,[^\n]*,Fair,$/)
      await page.getByRole('link', { name: 'demo@prost.example' }).click()
      for (const [act, role] of [
        ['Make admin', 'Admin'],
        ['Remove admin role', 'Customer'],
      ]) {
        await page.getByRole('button', { name: 'Change role' }).click()
        await page.getByRole('dialog').getByRole('button', { name: act }).click()
        await page.getByRole('definition').getByText(role, { exact: true }).waitFor()
      }
      await page.goto('/console/customers?role=ADMIN')
      await page.getByRole('main').getByRole('link', { name: 'admin@prost.example' }).click()
      await page.getByRole('button', { name: 'Change role' }).click()
      await page.getByRole('dialog').getByRole('button', { name: 'Remove admin role' }).click()
      await page.getByText('The shop must have at least one admin.').waitFor()
    }))
})

test('global search finds an order by its id', async () => {
  // The role changes above revoked the customer's token.
  customer = await caller(shop, 'demo@prost.example', 'demo-password')
  const id = await placeOrder(customer, 'pm_card_chargeDeclined')
  await withConsole('/console', async (page) => {
    await page.keyboard.press('/')
    await page.keyboard.type(id)
    await page.keyboard.press('Enter')
    await page.getByRole('link', { name: await numberOf(customer, id) }).click()
    await page.getByRole('main').getByText('Payment declined').first().waitFor()
  })
})
