import { Client, fetchExchange } from '@urql/core'
import urql from '@urql/vue'
import { enableAutoUnmount, mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import { asStaff } from '@/graphql/testSession'
import type { OrderToShip } from '../orders/bulk/packing'
import BuyLabelsDialog from './BuyLabelsDialog.vue'
import en from './i18n/en.json'

enableAutoUnmount(afterEach)

const stubs = {
  Modal: { template: '<div><slot name="body" /></div>' },
  Button: { template: '<button><slot /></button>' },
  Input: { props: ['modelValue'], template: '<input :value="modelValue" @input="$emit(\'update:modelValue\', $event.target.value)" />' },
  CorrectAddress: { template: '<button @click="$emit(\'tried\'); $emit(\'close\')">Save address</button>' },
  RouterLink: { template: '<a><slot /></a>' },
  OriginSelect: true,
  FaultNotice: true,
  Progress: true,
}

const bought = (id: string) => ({ id, status: 'BOUGHT', fulfillmentId: 'parcel', printable: true })
const order = (id: string, changes: object = {}) => {
  const items = [{ requiresShipping: true, unshippedQuantity: 2, product: { shippingWeightGrams: 300 } }]
  return { id, number: id, status: 'CONFIRMED', shippingAddress: {}, balanceDue: { amount: '0.00' }, items, labels: [], ...changes } as unknown as OrderToShip
}

type Parcel = { orderId: string; weightGrams: number; serviceId?: string }

/** The post costs a cent per gram. Order `abroad` is refused. */
function quote({ orderId, weightGrams }: Parcel) {
  const service = (id: string, cents: number) => ({ id, name: id, isDefault: id === 'post', price: { amount: (cents / 100).toFixed(2), currencyCode: 'EUR' } })
  if (orderId === 'abroad') return { orderId, services: null, userErrors: [{ code: 'UNKNOWN', message: 'No tariff code' }] }
  return { orderId, services: [service('post', weightGrams), service('van', 2000)], userErrors: [] }
}

/** The dialog in front of a shop in which the first purchase for order `b` fails. */
function open(orders: OrderToShip[], quoteOf: (parcel: Parcel) => object = quote) {
  const sent: Parcel[] = []
  const hasFailed = (id: string) => id === 'b' && sent.filter(({ orderId }) => orderId === id).length === 1
  const outcome = (id: string) => (hasFailed(id) ? { id: 'label b', status: 'FAILED', message: 'No house number' } : bought(`label ${id}`))
  function respond({ ids, orders: quoted, input }: { ids?: string[]; orders?: Parcel[]; input: { orders: Parcel[] } }) {
    if (quoted) return { labelQuotes: quoted.map(quoteOf) }
    if (ids) return { ordersByIds: ids.map((id) => ({ id, labels: [outcome(id)] })) }
    sent.push(...input.orders)
    const results = input.orders.map(({ orderId }) => ({ orderId, label: { id: `label ${orderId}`, status: 'PENDING' }, userErrors: [] }))
    return { buyLabels: { results, userErrors: [] } }
  }
  const client = new Client({
    url: 'http://shop.example/graphql',
    preferGetMethod: false,
    exchanges: [fetchExchange],
    fetch: async (_, init) => Response.json({ data: respond(JSON.parse(String(init?.body)).variables) }),
  })
  const i18n = createI18n({ legacy: false, locale: 'en', messages: { en }, missingWarn: false, fallbackWarn: false })
  const page = mount(BuyLabelsDialog, { props: { orders }, global: { plugins: [i18n, [urql, client], asStaff('ORDERS_WRITE')], stubs } })
  async function press(text: string) {
    await (await vi.waitUntil(() => page.findAll('button').find((button) => button.text() === text))).trigger('click')
  }
  const shows = (text: string) => vi.waitFor(() => expect(page.text()).toContain(text), 5_000)
  return { page, press, shows, sent }
}

it('names a failed order first, and buys it again after a correction', async () => {
  const { page, press, shows, sent } = open([order('a'), order('b'), order('c'), order('pickup', { shippingMethod: { pickup: true } })])
  await page.get('[aria-label="Weight of a in grams"]').setValue('750')
  await press('Buy 3 labels')
  await press('consoleOrders.correctAddress')
  expect(page.get('li').text()).toMatch(/^b\s*No label: No house number/)
  await shows('Print papers for 2 orders')
  await press('Save address')
  await press('Buy 1 label')
  await shows('Print papers for 3 orders')
  expect(sent.map(({ orderId, weightGrams }) => `${orderId} ${weightGrams}`)).toEqual(['a 750', 'b 600', 'c 600', 'b 600'])
})

it('totals the prices as weights and services change, leaves out a refused order, and buys the chosen service', async () => {
  const { page, press, shows, sent } = open([order('a'), order('c'), order('abroad')])
  await shows('Total for 2 labels: €12.00')
  await page.get('[aria-label="Weight of a in grams"]').setValue('750')
  await page.findAll('li select')[1]?.setValue('van')
  await shows('Total for 2 labels: €27.50')
  await press('Buy 2 labels')
  await shows('Print papers for 2 orders')
  expect(sent.map(({ serviceId }) => serviceId)).toEqual([undefined, 'van'])
})

it('gives the service for all orders also to one that is weighed later', async () => {
  const { page, press, shows, sent } = open([order('a'), order('c'), order('d', { items: [{ requiresShipping: true, unshippedQuantity: 1, product: null }] })])
  await shows('Total for 2 labels')
  await page.findAll('select').at(-1)?.setValue('van')
  await page.get('[aria-label="Weight of d in grams"]').setValue('100')
  await shows('Total for 3 labels: €60.00')
  await press('Buy 3 labels')
  await shows('Print papers for 3 orders')
  expect(sent.map(({ serviceId }) => serviceId)).toEqual(['van', 'van', 'van'])
})

it('offers the purchase if the price request fails, and does not repeat that for further orders', async () => {
  const fail = vi.fn(() => {
    throw new Error('unavailable')
  })
  const { shows } = open(Array.from({ length: 11 }, (_, index) => order(String(index))), fail)
  await shows('gave no price')
  await shows('Buy 11 labels')
  expect(fail).toHaveBeenCalledOnce()
})

it('follows a purchase from a closed tab, and does not count the label of an earlier parcel', async () => {
  const { shows, sent } = open([
    order('a', { labels: [{ id: 'label a', status: 'PENDING' }] }),
    order('partly', { labels: [bought('earlier')] }),
    order('shipped', { status: 'SHIPPED', labels: [bought('label shipped')] }),
  ])
  await shows('Print papers for 2 orders')
  await shows('Total for 1 label')
  expect(sent).toEqual([])
})

it('leaves out an order without a weight', () => {
  const { page } = open([order('a'), order('c', { items: [{ requiresShipping: true, unshippedQuantity: 1, product: null }] })])
  expect(page.text()).toMatch(/to include: c.*Buy 1 label$/)
})
