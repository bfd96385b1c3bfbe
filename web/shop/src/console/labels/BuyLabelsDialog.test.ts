import { Client, fetchExchange } from '@urql/core'
import urql from '@urql/vue'
import { enableAutoUnmount, mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import { asStaff } from '@/graphql/testSession'
import type { OrderToShip } from '../orders/bulk/packing'
import BuyLabelsDialog from './BuyLabelsDialog.vue'
import en from './i18n/en.json'

const download = vi.hoisted(() => vi.fn())
vi.mock('@/app/download', () => ({ useDownload: () => ({ download, pending: null, failure: null }) }))
enableAutoUnmount(afterEach)

const stubs = {
  Modal: { template: '<div><slot name="body" /></div>' },
  Button: { template: '<button><slot /></button>' },
  Input: { props: ['modelValue'], template: '<input :value="modelValue" @input="$emit(\'update:modelValue\', $event.target.value)" />' },
  CorrectAddress: { template: '<button @click="$emit(\'tried\'); $emit(\'close\')">Save address</button>' },
  RouterLink: { template: '<a><slot /></a>' },
  OriginSelect: true,
  Progress: true,
}

const bought = (id: string) => ({ id, status: 'BOUGHT', fulfillmentId: 'parcel', printable: true, hasCustomsDocuments: id === 'label c' })
const order = (id: string, changes: object = {}) => {
  const items = [{ requiresShipping: true, unshippedQuantity: 2, product: { shippingWeightGrams: 300 } }]
  return { id, number: id, status: 'CONFIRMED', shippingAddress: {}, balanceDue: { amount: '0.00' }, items, labels: [], ...changes } as unknown as OrderToShip
}

/** The dialog in front of a shop in which the first purchase for order `b` fails. */
function open(orders: OrderToShip[], reprint = false) {
  const sent: { orderId: string; weightGrams: number }[] = []
  const hasFailed = (id: string) => id === 'b' && sent.filter(({ orderId }) => orderId === id).length === 1
  const outcome = (id: string) => (hasFailed(id) ? { id: 'label b', status: 'FAILED', message: 'No house number' } : bought(`label ${id}`))
  function respond({ ids, input }: { ids?: string[]; input: { orders: typeof sent } }) {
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
  const page = mount(BuyLabelsDialog, { props: { orders, reprint }, global: { plugins: [i18n, [urql, client], asStaff('ORDERS_WRITE')], stubs } })
  async function press(text: string) {
    await (await vi.waitUntil(() => page.findAll('button').find((button) => button.text() === text))).trigger('click')
  }
  return { page, press, sent }
}

const printed = () => download.mock.lastCall?.[3]

it('names a failed order, buys it again after a correction, and prints all labels in the sequence of the orders', async () => {
  const { page, press, sent } = open([order('a'), order('b'), order('c'), order('pickup', { shippingMethod: { pickup: true } })])
  await page.get('[aria-label="Weight of a in grams"]').setValue('750')
  await press('Buy 3 labels')
  await press('consoleOrders.correctAddress')
  expect(page.get('li').text()).toMatch(/^b\s*No label: No house number/)
  await press('Save address')
  await press('Buy 1 label')
  await press('Print 3 labels')
  expect(sent.map(({ orderId, weightGrams }) => `${orderId} ${weightGrams}`)).toEqual(['a 750', 'b 600', 'c 600', 'b 600'])
  expect(printed()).toEqual({ ids: ['label a', 'label b', 'label c'], customs: false })
  await press('Print customs documents')
  expect(printed()).toEqual({ ids: ['label c'], customs: true })
})

it('follows a purchase from a closed tab, and does not print the label of an earlier parcel', async () => {
  const { press, sent } = open([
    order('a', { labels: [{ id: 'label a', status: 'PENDING' }] }),
    order('partly', { labels: [bought('earlier')] }),
    order('shipped', { status: 'SHIPPED', labels: [bought('label shipped')] }),
  ])
  await press('Print 2 labels')
  expect([printed().ids, sent]).toEqual([['label a', 'label shipped'], []])
})

it('leaves out an order without a weight', () => {
  const { page } = open([order('a'), order('c', { items: [{ requiresShipping: true, unshippedQuantity: 1, product: null }] })])
  expect(page.text()).toMatch(/to include: c.*Buy 1 label$/)
})

it('offers no purchase when printing again', async () => {
  const { page, press } = open([order('a'), order('partly', { labels: [bought('first'), bought('newest')] })], true)
  await press('Print label')
  expect([printed().ids, page.text().includes('Buy ')]).toEqual([['newest'], false])
})
