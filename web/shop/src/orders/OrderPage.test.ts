import { mount } from '@vue/test-utils'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { nextTick, ref } from 'vue'
import { createI18n } from 'vue-i18n'
import { onSession } from '@/graphql/testSession'
import OrderAgain from './OrderAgain.vue'
import OrderNextStep from './OrderNextStep.vue'
import OrderPage from './OrderPage.vue'

const order = ref<object | null>(null)
const isInCart = ref<boolean | null>(false)

vi.mock('vue-router', async (original) => ({ ...(await original<object>()), useRoute: () => ({ params: {} }) }))
vi.mock('./useOrder', () => ({ useOrder: () => ({ order, isInCart, isChecking: ref(false), fetching: ref(true) }) }))

const stubs = ['OrderContact', 'OrderNextStep', 'OrderStages', 'OrderItems', 'OrderPayments', 'OrderTimeline', 'OrderAgain', 'OrderAfterSale', 'USkeleton']

function openPage() {
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false, messages: { en: {} } })
  const { plugin } = onSession(() => Promise.resolve(null))
  return mount(OrderPage, { global: { plugins: [i18n, plugin], stubs } })
}

const lists = { items: [], payments: [], timeline: [], fulfillments: [], refunds: [], returns: [], invoices: [] }
const ended = (status: string) => ({ id: 'an-order', status, createdAt: '2026-03-01T09:30:00Z', ...lists })

describe('the order page', () => {
  beforeEach(() => void (order.value = null))

  it('updates the text of its live region and heading without replacing them', async () => {
    const page = openPage()
    const [region, heading] = [page.get('[role=status]'), page.get('h1')]
    expect(heading.text()).toBe('orders.one')
    order.value = ended('CONFIRMED')
    await nextTick()
    expect([page.get('[role=status]').element, page.get('h1').element]).toEqual([region.element, heading.element])
    expect(heading.text()).toBe('orders.outcome.confirmed.title')
  })

  it.each([
    ['SHIPPED', 'readyForPickup'],
    ['DELIVERED', 'pickedUp'],
  ])('calls a %s pickup order %s', (status, outcome) => {
    order.value = { ...ended(status), shippingMethod: { name: 'Counter', pickup: true, minDays: null, maxDays: null } }
    const page = openPage()
    expect(page.get('h1').text()).toBe(`orders.outcome.${outcome}.title`)
    expect(page.text()).toContain(`orders.step.${outcome}`)
  })

  it.each([
    [false, 'partlyShipped'],
    [true, 'partlyReady'],
  ])('says that a part has left (pickup: %s)', (pickup, outcome) => {
    const shippingMethod = { name: 'Counter', pickup, minDays: null, maxDays: null }
    order.value = { ...ended('CONFIRMED'), fulfillmentStatus: 'PARTIALLY_FULFILLED', shippingMethod }
    const page = openPage()
    expect(page.get('h1').text()).toBe(`orders.outcome.${outcome}.title`)
    expect(page.text()).toContain(`orders.step.${outcome}`)
  })

  it.each([
    ['exchanged', [{ editId: 'edit', unshippedQuantity: 1 }]],
    ['partlyShipped', [{ editId: 'edit', unshippedQuantity: 1 }, { editId: null, unshippedQuantity: 1 }]],
    ['closed', []],
  ])('reads %s after a return', (outcome, items) => {
    const edits = [{ id: 'edit', returnId: 'return' }]
    order.value = { ...ended('CONFIRMED'), fulfillmentStatus: 'PARTIALLY_FULFILLED', items, edits, current: { items } }
    expect(openPage().get('h1').text()).toBe(`orders.outcome.${outcome}.title`)
  })

  it('shows each live parcel’s link and status right under the heading', async () => {
    order.value = ended('SHIPPED')
    const page = openPage()
    expect(page.find('a').exists()).toBe(false)
    const url = 'https://example.com/parcels/123'
    const parcel = { id: 'live', tracking: { carrier: 'DHL', number: '123', url }, deliveryStatus: 'IN_TRANSIT' }
    order.value = { ...ended('SHIPPED'), fulfillments: [{ ...parcel, id: 'cancelled', cancelledAt: '2026-03-02', deliveryStatus: 'RETURNED' }, parcel] }
    await nextTick()
    expect([page.get('a').text(), page.get('a').attributes('href')]).toEqual(['123', url])
    expect(page.get('[role=status] + section').text()).toMatch(/^orders.parcel\s*DHL 123\s*orders.deliveryStatus.IN_TRANSIT$/)
  })

  it.each([
    ['the next step if the items are back in the cart', true, [true, false]],
    ['to buy again if they are not', false, [false, true]],
    ['neither before that is known', null, [false, false]],
  ])('offers %s', (_, isBack, offered) => {
    order.value = ended('COMPENSATED')
    isInCart.value = isBack
    const page = openPage()
    expect([OrderNextStep, OrderAgain].map((offer) => page.findComponent(offer).exists())).toEqual(offered)
  })
})
