import { flushPromises, mount } from '@vue/test-utils'
import { beforeEach, expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import type { DocumentNode, OperationDefinitionNode } from 'graphql'
import type { Permission } from '@/graphql/session'
import { asStaff } from '@/graphql/testSession'
import ItemActions from './ItemActions.vue'

const send = vi.hoisted(() => vi.fn())
vi.mock('@urql/vue', async (original) => ({
  ...(await original<object>()),
  useMutation: ({ definitions }: DocumentNode) => ({
    executeMutation: ({ input }: { input: object }) => send((definitions[0] as OperationDefinitionNode).name?.value, input),
  }),
}))
vi.mock('./useRefundPreview', async () => {
  const { ref } = await import('vue')
  return { useRefundPreview: () => ({ preview: ref({ amount: {} }), errors: ref([]), fault: ref(), loading: ref(false) }) }
})

const stubs = {
  Button: { template: '<button><slot /></button>' },
  Modal: { template: '<div><slot name="body" /></div>' },
  ActionErrors: true,
  Checkbox: true,
  EditOrderDialog: true,
  LocationSelect: true,
  RefundSummary: true,
}

/** Two mugs, of which some have shipped. */
function show(shipped: number, permissions: Permission[] = ['ORDERS_WRITE', 'REFUNDS_WRITE'], due = '0.00') {
  const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })
  const units = { shippedQuantity: shipped, returnableQuantity: shipped, unshippedQuantity: 2 - shipped, refundableQuantity: 2, refundFailedQuantity: 0 }
  const order = {
    status: 'CONFIRMED',
    editable: true,
    balanceDue: euros(due),
    fulfillments: [{ number: 1, amountToCollect: euros('14.90'), items: [{ itemId: 'mug' }] }],
    items: [{ id: 'mug', name: 'Mug', ...units }],
    current: { shippingTotal: euros('4.90') },
    payments: [{ id: 'payment', captured: euros('24.90'), refunded: euros('0.00') }],
  } as never
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const page = mount(ItemActions, { props: { order }, global: { plugins: [i18n, asStaff(...permissions)], stubs } })
  const open = (action: string) => page.findAll('button').find((button) => button.text().endsWith(action))?.trigger('click')
  return { page, open, submit: () => page.get('form').trigger('submit').then(flushPromises) }
}

const reached = (status: string) => ({ data: { step: { return: { id: 'return', status, items: [] }, userErrors: [] } } })
const emails = () => send.mock.calls.map(([name, input]) => `${name} ${input.notifyCustomer}`)

beforeEach(() => void send.mockReset().mockResolvedValue({}))

it.each<[Permission[], string[]]>([
  [['ORDERS_WRITE', 'REFUNDS_WRITE'], ['edit', 'return', 'refund']],
  [['ORDERS_WRITE'], ['return']],
  [['REFUNDS_WRITE'], ['refund']],
])('offers staff with %j the buttons %j', (permissions, actions) => {
  expect(show(1, permissions).page.findAll('button').map((button) => button.text().split('.').at(-1))).toEqual(actions)
})

it.each([
  ['an unshipped unit', 1, '1', '', 'CancelOrderItems', { restock: true, refundShipping: false }],
  ['shipped units', 1, '2', '', 'RefundOrderItems', { restock: false, refundShipping: false }],
  ['a whole unshipped order', 0, '2', '', 'CancelOrderItems', { restock: true, refundShipping: true }],
  ['a whole unshipped order as store credit', 0, '2', 'STORE_CREDIT', 'RefundOrderItems', { restock: true, refundShipping: true }],
])('refunds %s', async (_, shipped, quantity, destination, mutation, input) => {
  const { page, open, submit } = show(shipped)
  await open('refund')
  await page.get('[type=number]').setValue(quantity)
  await page.get('select').setValue(destination)
  await submit()
  expect(send.mock.calls).toMatchObject([[mutation, input]])
})

it.each([
  ['return', '1', '24.90', true],
  ['return', '1', '0.00', false],
  ['refund', '2', '24.90', true],
  ['refund', '1', '24.90', false],
])('warns only about shipped units whose cash is uncollected: %s of %s with %s due', async (action, quantity, due, warns) => {
  const { page, open } = show(1, undefined, due)
  await open(action)
  await page.get('[type=number]').setValue(quantity)
  expect(page.text().includes('parcels.uncollected')).toBe(warns)
})

it('sends one email for an expected return, and opens no second return after a lost response', async () => {
  send.mockResolvedValueOnce(reached('REQUESTED')).mockResolvedValueOnce({ error: new Error('lost') }).mockResolvedValueOnce(reached('APPROVED'))
  const { page, open, submit } = show(1, ['ORDERS_WRITE'])
  await open('return')
  expect(page.find('[role=radio]').exists()).toBe(false)
  await submit()
  await submit()
  expect(emails()).toEqual(['ConsoleRequestReturn false', 'ApproveReturn true', 'ApproveReturn true'])
  expect(send.mock.calls[2]).toEqual(send.mock.calls[1])
  expect(page.find('form').exists()).toBe(false)
})

it('sends one email for a return that is refunded at once', async () => {
  for (const status of ['REQUESTED', 'APPROVED', 'RECEIVED']) send.mockResolvedValueOnce(reached(status))
  const { page, open, submit } = show(1)
  await open('return')
  await page.get('[role=radio][value=refund]').trigger('click')
  await submit()
  await submit()
  expect(emails()).toEqual(['ConsoleRequestReturn false', 'ApproveReturn false', 'ReceiveReturn false', 'RefundReturn true'])
})
