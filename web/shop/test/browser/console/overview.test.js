// The overview's figures, in a shop whose orders are all known.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { assertAccessible } from '../support/accessible.js'
import { caller, discardAll, placeOrder, poison, until, visitConsole } from '../support/operator.js'
import { openShop } from '../support/shop.js'

let shop, operator, sold
before(async () => {
  shop = await openShop({ settings: { PROBLEMS_CHECK_S: '1' } })
  operator = await caller(shop, 'admin@prost.example', 'admin-password')
  const customer = await caller(shop, 'demo@prost.example', 'demo-password')
  const [shipped, refunded] = [await placeOrder(customer), await placeOrder(customer)]
  await placeOrder(customer, 'pm_card_chargeDeclined')
  await operator('mutation ($id: ID!) { shipOrder(input: { id: $id }) { order { id } } }', { id: shipped })
  sold = [await orderOf(shipped), await orderOf(refunded)]
  await refund(sold[1].payments[0].id, '1.00')
  await until(isReported)
})
after(() => shop?.close())

const orderOf = async (id) => {
  const query = 'query ($id: ID!) { order(id: $id) { items { name quantity lineTotal { amount } } total { amount } payments { id } } }'
  return (await operator(query, { id })).order
}

const refund = (paymentId, amount) =>
  operator('mutation ($input: RefundPaymentInput!) { refundPayment(input: $input) { payment { id } } }', {
    input: { paymentId, amount: { amount, currencyCode: 'EUR' }, reason: 'A test' },
  })

/** Of three carts, one was declined; of the two orders one was shipped. */
const FUNNEL = { cartsFilled: 3, checkouts: 3, stockReserved: 3, paid: 2, confirmed: 2, shipped: 1, delivered: 0 }

/** Whether the reports have caught up: they are updated from each service's events. */
async function isReported() {
  const { reports } = await operator(
    `{ reports { sagaOutcomes { sagas } checkoutFunnel { ${Object.keys(FUNNEL).join(' ')} } salesPerDay { orders refunds } } }`,
  )
  const total = (rows, name) => sumOf(rows.map((row) => row[name]))
  return (
    Object.entries(FUNNEL).every(([step, count]) => reports.checkoutFunnel[step] === count) &&
    total(reports.sagaOutcomes, 'sagas') === 3 &&
    total(reports.salesPerDay, 'orders') === 2 &&
    total(reports.salesPerDay, 'refunds') === 1
  )
}

const cents = (money) => Math.round(Number(money.replace('€', '')) * 100)
const daysAgo = (count) => new Date(Date.now() - count * 86_400_000).toISOString().slice(0, 10)
const euros = (sum) => `€${(sum / 100).toFixed(2)}`
const sumOf = (numbers) => numbers.reduce((sum, number) => sum + number, 0)
const section = (page, title) => page.locator('section').filter({ has: page.getByRole('heading', { name: title }) })

/** The daily values of a chart, read from its table. */
async function figuresOf(page, title) {
  const chart = page.getByRole('figure').filter({ hasText: title })
  await chart.locator('summary').click()
  await chart.getByRole('columnheader', { name: 'Date (UTC)' }).waitFor()
  return chart.locator('tbody td:first-of-type').allInnerTexts()
}

test('no empty state is shown while the reports load', () =>
  visitConsole(shop, '/console/customers', async (page) => {
    let respond
    const responded = new Promise((resolve) => (respond = resolve))
    await page.route('**/graphql', async (route) => {
      if (/query (Reports|SalesBreakdown)\b/.test(route.request().postData() ?? '')) await responded
      await route.continue()
    })
    const zeros = page.getByText(/^(No sales in|None in this date)/)
    await page.getByRole('link', { name: 'Overview' }).click()
    await page.getByRole('heading', { name: 'Top products' }).waitFor()
    await page.getByRole('link', { name: /^Orders to ship 1/ }).waitFor()
    assert.equal(await zeros.count(), 0)
    respond()
    await section(page, 'Top products').getByRole('listitem').first().waitFor()
    assert.equal(await zeros.count(), 0)
  }))

test('the figures match the orders', () =>
  visitConsole(shop, '/console', async (page) => {
    const { salesSummary: [books] } = await operator(
      'query ($from: Date!, $to: Date!) { salesSummary(from: $from, to: $to) { netSales { amount } averageOrderValue { amount } } }',
      { from: daysAgo(1), to: daysAgo(0) },
    )
    const netSales = cents(books.netSales.amount)
    const tile = (name) => page.locator('dl > div').filter({ has: page.getByText(name, { exact: true }) })
    for (const [name, value] of [
      ['Net sales', euros(netSales)],
      ['Orders', '2'],
      ['Average order value', `€${books.averageOrderValue.amount}`],
      ['Orders from returning customers', '50%'],
    ]) {
      await tile(name).getByText(value, { exact: true }).waitFor()
    }
    assert.equal(sumOf((await figuresOf(page, 'Net sales')).map(cents)), netSales)

    const steps = await section(page, 'Conversion funnel').getByRole('listitem').allInnerTexts()
    assert.deepEqual(steps.map((step) => step.split('\n').slice(0, 2)), [
      ['Added to cart', '3'],
      ['Checkouts', '3'],
      ['Ordered', '2'],
    ])

    const endings = await section(page, 'Failed and cancelled orders').locator('tbody tr').evaluateAll((rows) =>
      rows.map(({ cells }) => [...cells].slice(0, 3).map((cell) => cell.innerText.replace('\n', ' '))),
    )
    assert.deepEqual(endings, [['Failed Payment declined', '1', '33%']])

    const items = sold.flatMap((order) => order.items)
    const best = section(page, 'Top products').getByRole('listitem').filter({ hasText: items[0].name.split(' - ')[0] })
    await best.getByText(`${sumOf(items.map(({ quantity }) => quantity))} units`, { exact: true }).waitFor()
    await best.getByText(euros(netSales), { exact: true }).waitFor()
    const latest = section(page, 'Recent orders').locator('tbody tr')
    await latest.nth(1).waitFor()
    assert.equal(await latest.count(), 2, 'the failed checkout is left out')

    // The reports take over the range, and each table adds up to the same net sales.
    const range = page.getByRole('combobox', { name: 'Date range' })
    await range.selectOption('Last 7 days')
    await page.waitForURL(/range=last7/)
    await page.getByRole('link', { name: 'Reports', exact: true }).click()
    await page.getByRole('heading', { name: 'Reports', exact: true }).waitFor()
    assert.equal(await range.inputValue(), 'last7')
    const row = (text) => page.locator('tbody tr').filter({ hasText: text })
    const product = items[0].name.split(' - ')[0]
    await row(product).getByRole('link').click()
    await page.getByRole('heading', { level: 1, name: product }).waitFor()
    await page.goBack()
    for (const [tab, name] of [['Variants', items[0].name], ['Discounts', 'No discount'], ['New and returning customers', 'Returning customers']]) {
      await page.getByRole('navigation', { name: 'Sales by' }).getByRole('link', { name: tab }).click()
      await row(name).waitFor()
      await row('Total').getByText(euros(netSales), { exact: true }).waitFor()
    }
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Export' }).click()])
    assert.match(file.suggestedFilename(), /^sales-by-customer-type-/)
    await range.selectOption('Custom range')
    await page.getByLabel('From (UTC)').fill('2001-01-01')
    await page.getByRole('alert').getByText('A report covers up to 366 days').waitFor()
    await range.selectOption('Last year')
    await page.getByText('No sales or refunds in this period').waitFor()
  }))

test('a problem shows with a link to its page, and clears, without a reload', () =>
  visitConsole(shop, '/console', async (page) => {
    const alert = section(page, 'Needs your attention')
    await page.getByRole('link', { name: /^Orders to ship 1/ }).waitFor()
    assert.equal(await alert.count(), 0)
    await poison(operator)
    assert.equal(await alert.getByRole('link', { name: 'Review' }).getAttribute('href'), '/console/messages/dead')
    await page.getByRole('link', { name: 'Settings 1 needs attention' }).waitFor()
    await discardAll(operator)
    await assertAccessible(page)
    await alert.waitFor({ state: 'detached' })
  }))

test('Help opens the section of the manual in a new tab', () =>
  visitConsole(shop, '/console/taxes', async (page) => {
    const [manual] = await Promise.all([page.context().waitForEvent('page'), page.getByRole('link', { name: 'Help' }).click()])
    assert.equal(await manual.locator(':target').textContent(), 'Set tax rates')
  }))
