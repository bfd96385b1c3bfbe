import { Client, fetchExchange } from '@urql/core'
import { provideClient } from '@urql/vue'
import { mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { defineComponent, h } from 'vue'
import type { VNode } from 'vue'
import { createI18n } from 'vue-i18n'
import { createMemoryHistory, createRouter } from 'vue-router'
import { asStaff } from '@/graphql/testSession'
import type { MockRequest } from '@/graphql/onTestPage'
import en from '../i18n/en'
import SalesFigures from '../overview/SalesFigures.vue'
import ReportsPage from './ReportsPage.vue'
import { keepingRange, useDateRange } from './useDateRange'

vi.mock('../overview/chart', () => ({ initChart: () => undefined, barOption: () => ({}), readPalette: () => ({}) }))

const MARCH = 'from=2026-03-01&to=2026-03-31'
const euros = (amount: number) => ({ amount: amount.toFixed(2), currencyCode: 'EUR' })
const row = (key: string | null, amount: number, orders = 1) => ({
  ...{ key, name: null, sku: null, orders, units: null },
  ...{ grossSales: euros(amount), discounts: euros(0), refunds: euros(0), netSales: euros(amount) },
})

async function open(query: string, setup: () => () => VNode, respond: (variables: MockRequest['variables']) => unknown) {
  const routes = ['console-reports', 'console-books', 'console-orders', 'console-discount', 'console-product'].map((name) => ({ name, path: `/${name}/:id?`, component: { render: () => null } }))
  const router = createRouter({ history: createMemoryHistory(), routes })
  await router.push(`/console-reports?${query}`)
  const client = new Client({
    url: 'http://shop.example/graphql',
    preferGetMethod: false,
    exchanges: [fetchExchange],
    fetch: async (_, init) => Response.json({ data: respond(JSON.parse(String(init?.body)).variables) }),
  })
  const Inner = defineComponent(setup)
  const Outer = defineComponent(() => {
    provideClient(client)
    return () => h(Inner)
  })
  const i18n = createI18n({ legacy: false, locale: 'en', messages: { en } as never })
  const page = mount(Outer, { global: { plugins: [router, i18n, asStaff('ORDERS_READ', 'REPORTS_READ')], stubs: { Icon: true } } })
  const texts = (rows: string, cells: string) => page.findAll(rows).map((line) => line.findAll(cells).map((cell) => cell.text()))
  return { page, router, texts }
}

it('a table names its rows, compares them, and follows the picker', async () => {
  const { page, router, texts } = await open(`by=country&${MARCH}`, () => () => h(ReportsPage), ({ from }) => ({
    salesBreakdown: [
      from === '2026-03-01'
        ? { rowCount: 5, rows: [row('FR', 60), row(null, 20)], others: row(null, 15), unassigned: row(null, 5), total: row(null, 100) }
        : { rowCount: 1, rows: [row('FR', 80)], others: null, unassigned: null, total: row(null, 80) },
    ],
  }))
  await vi.waitFor(() =>
    expect(texts('tbody tr', 'td').map((cells) => [cells[0], ...cells.slice(-3)])).toEqual([
      ['France', '€60.00', '60%', '-25%'],
      ['No country', '€20.00', '20%', '–'],
      ['Others (3)', '€15.00', '15%', '–'],
      [expect.stringMatching(/^Unassigned/), '€5.00', '5%', '–'],
      ['Total', '€100.00', '100%', '+25%'],
    ]),
  )

  await page.get('input').setValue('2020-01-01')
  await vi.waitFor(() => expect(page.get('[role=alert]').text()).toContain('up to 366 days'))
  await page.get('select').setValue('lastMonth')
  await vi.waitFor(() => expect(router.currentRoute.value.fullPath).toBe('/console-reports?by=country&range=lastMonth'))
  expect(['console-books', 'console-orders'].map((name) => keepingRange(router.currentRoute.value, name).query)).toEqual([{ range: 'lastMonth' }, {}])
  page.unmount()
})

it.each([
  ['payment-method', ['card', 'paid'], ['Card', 'Already paid, entered by staff']],
  ['discount', ['0198c0de-0000-7000-8000-000000000001', null], ['Automatic discount', 'No discount']],
])('the table by %s names the rows that have no name', async (by, keys, names) => {
  const { page, texts } = await open(`by=${by}&${MARCH}`, () => () => h(ReportsPage), () => ({
    paymentOptions: null,
    salesBreakdown: [{ rowCount: keys.length, rows: keys.map((key) => row(key, 1)), others: null, unassigned: null, total: row(null, keys.length) }],
  }))
  await vi.waitFor(() => expect(texts('tbody tr', 'td').map(([name]) => name)).toEqual([...names, 'Total']))
  page.unmount()
})

it('the overview has each figure with its change, and a chart of both periods', async () => {
  const figures = () => {
    const dates = useDateRange('last30')
    return () => h(SalesFigures, { dates })
  }
  const { page, texts } = await open(MARCH, figures, ({ from, by }) => {
    const [sales, orders] = from === '2026-03-01' ? [120, 4] : [80, 2]
    if (by) return { salesBreakdown: [] }
    return {
      salesSummary: [{ orders, netSales: euros(sales), averageOrderValue: euros(sales / orders) }],
      times: [{ rows: [row(from, sales)] }],
      customers: [{ rows: [row('NEW', 0, 1), row('RETURNING', 0, orders - 1)] }],
    }
  })
  await vi.waitFor(() => {
    expect(texts('dl > div', 'dt, span')).toEqual([
      ['Net sales', '€120.00', '+50%'],
      ['Orders', '4', '+100%'],
      ['Average order value', '€30.00', '-25%'],
      ['Orders from returning customers', '75%', '+50%'],
    ])
    expect(texts('tbody tr', 'td')[0]).toEqual(['€120.00', '€80.00'])
  }, 10_000)
  page.unmount()
})

const report = (rows: object[]) => ({ salesBreakdown: [{ rowCount: rows.length, rows, others: null, unassigned: null, total: row(null, 0) }] })

it('a single day has a bar for each hour of the clock, and a row for each that passed', async () => {
  const hours = ['02:00 +02:00', '02:00 +01:00', '23:00 +01:00'].map((time) => ({ ...row(time, 10), name: `2026-10-25 ${time}` }))
  const { page, texts } = await open('by=time&from=2026-10-25&to=2026-10-25&compare=none', () => () => h(ReportsPage), ({ by }) => report(by === 'HOUR' ? hours : []))
  await vi.waitFor(() => expect(texts('figure tbody tr', 'th, td')).toHaveLength(24), 10_000)
  expect(texts('figure tbody tr', 'th, td').filter(([, sum]) => sum !== '€0.00')).toEqual([['02:00', '€20.00'], ['23:00', '€10.00']])
  expect(texts('tbody tr', 'td').slice(24).map(([name]) => name)).toEqual(['02:00 (UTC+02:00)', '02:00 (UTC+01:00)', '23:00 (UTC+01:00)', 'Total'])
  page.unmount()
})

it('the chart keeps the days that only the earlier period has', async () => {
  const { page, texts } = await open('by=time&from=2026-02-01&to=2026-02-28', () => () => h(ReportsPage), ({ to }) => report([row(String(to), 7)]))
  await vi.waitFor(() => expect(texts('figure tbody tr', 'th, td').at(-1)).toEqual([expect.stringMatching(/^\((Jan 31|31 Jan)\)$/), '–', '€7.00']), 10_000)
  page.unmount()
})
