import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import { asStaff } from '@/graphql/testSession'
import OrderActions from './OrderActions.vue'
import type { ConsoleOrder } from './useOrders'

const executeMutation = vi.hoisted(() => vi.fn())
vi.mock('@urql/vue', async (original) => ({
  ...(await original<object>()),
  useMutation: () => ({ executeMutation }),
}))

const stubs = {
  Modal: { template: '<div><slot name="body" /></div>' },
  Button: { template: '<button><slot /></button>' },
  Checkbox: { emits: ['update:modelValue'], template: '<i id="anyway" @click="$emit(\'update:modelValue\', true)" />' },
  QuantityPicker: { emits: ['update:modelValue'], template: '<i id="two" @click="$emit(\'update:modelValue\', { tea: \'2\' })" />' },
  OriginSelect: { emits: ['change'], template: '<i id="origin" @click="$emit(\'change\', \'shop\')" />' },
  LabelPrice: { emits: ['update:modelValue'], template: '<i id="service" @click="$emit(\'update:modelValue\', \'van\')" />' },
  TrackingInputs: true,
  TextField: { props: ['modelValue'], template: '<input :value="modelValue" />' },
}

async function askToShip(flags: string[], due = '0.00', paymentMethod = 'hosted', buysLabels = false) {
  const items = [{ id: 'tea', name: 'Tea', unshippedQuantity: 3, requiresShipping: true, product: { shippingWeightGrams: 250 } }]
  const balanceDue = { amount: due, currencyCode: 'EUR' }
  const order = { id: 'order', status: 'CONFIRMED', items, shippingAddress: {}, current: {}, balanceDue, paymentMethod, payments: [{ flags }] } as unknown as ConsoleOrder
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const page = mount(OrderActions, { props: { order, saga: null, buysLabels }, global: { plugins: [i18n, asStaff('ORDERS_WRITE')], stubs } })
  await page.get('button').trigger('click')
  return page.get('form')
}

const isDisabled = (dialog: Awaited<ReturnType<typeof askToShip>>) => dialog.get<HTMLButtonElement>('[type=submit]').element.disabled

it('ships a flagged order only after an explicit confirmation', async () => {
  expect(isDisabled(await askToShip([]))).toBe(false)

  const dialog = await askToShip(['DISPUTED'])
  expect(dialog.get('[role=alert]').text()).toContain('consoleOrders.flags.DISPUTED.name')
  expect(isDisabled(dialog)).toBe(true)
  await dialog.get('#anyway').trigger('click')
  expect(isDisabled(dialog)).toBe(false)
  executeMutation.mockResolvedValue({})
  await dialog.trigger('submit')
  await flushPromises()
  expect(executeMutation.mock.lastCall?.[0].input.shipAnyway).toBe(true)
  executeMutation.mockClear()
})

it('asks before shipping with a balance, unless it is collected on delivery', async () => {
  expect(isDisabled(await askToShip([], '5.00'))).toBe(true)
  expect(isDisabled(await askToShip([], '5.00', 'cash_on_delivery'))).toBe(false)
})

it('ships the whole order unless fewer units are chosen', async () => {
  executeMutation.mockResolvedValue({})
  const dialog = await askToShip([])
  await dialog.trigger('submit')
  await flushPromises()
  await dialog.get('#two').trigger('click')
  await dialog.get('#origin').trigger('click')
  await dialog.trigger('submit')

  const [whole, part] = executeMutation.mock.calls.map(([{ input }]) => input)
  expect([whole.id, whole.items]).toEqual(['order', undefined])
  expect([part.orderId, part.items]).toEqual(['order', [{ itemId: 'tea', quantity: 2 }]])
  expect([whole.locationId, part.locationId]).toEqual([null, 'shop'])
})

it('buys a label for the chosen units with their weight and service, but not on Enter', async () => {
  executeMutation.mockResolvedValue({})
  const dialog = await askToShip([], '0.00', 'hosted', true)
  expect(dialog.get('input').element.value).toBe('750')
  expect(dialog.get('input').element.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }))).toBe(false)
  await dialog.get('#two').trigger('click')
  await dialog.get('#service').trigger('click')
  await dialog.trigger('submit')
  expect(executeMutation.mock.lastCall?.[0].input.orders).toEqual([{ orderId: 'order', items: [{ itemId: 'tea', quantity: 2 }], weightGrams: 500, serviceId: 'van', shipAnyway: false }])
})
