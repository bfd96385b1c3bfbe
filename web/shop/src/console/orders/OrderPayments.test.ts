import { flushPromises, mount } from '@vue/test-utils'
import type { VueWrapper } from '@vue/test-utils'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import { asStaff } from '@/graphql/testSession'
import ItemActions from '../afterSale/ItemActions.vue'
import PaymentRefundForm from '../afterSale/PaymentRefundForm.vue'
import OrderPayments from './OrderPayments.vue'
import type { ConsolePayment, ConsoleRefund } from './useOrders'

const executeMutation = vi.fn()
vi.mock('@urql/vue', async (original) => ({ ...(await original<object>()), useMutation: () => ({ executeMutation }) }))

const stubs = {
  ActionErrors: true,
  Button: { template: '<button><slot /></button>' },
  Checkbox: true,
  Modal: { template: '<div><slot name="body" /></div>' },
  OutcomeTag: true,
}

const global = () => ({
  plugins: [createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false }), asStaff('REFUNDS_WRITE')],
  stubs,
})
const show = (payments: ConsolePayment[] | null) => mount(OrderPayments, { props: { payments }, global: global() })

it('distinguishes unavailable payments from an order without payments', () => {
  expect(show([]).get('p').text()).toBe('consoleOrders.payments.none')
  expect(show(null).get('p').text()).toBe('consoleOrders.payments.unknown')
})

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })
const paid = (refunded: string): ConsolePayment => ({
  id: 'a-payment',
  status: 'CAPTURED',
  method: 'pm_card_visa',
  methodName: null,
  methodUsed: null,
  processing: false,
  createdAt: '2026-03-01T09:30:00Z',
  failureCode: null,
  failureReason: null,
  amount: euros('10.00'),
  captured: euros('10.00'),
  refunded: euros(refunded),
  manual: false,
  refundDue: null,
  flags: [],
  notices: [],
  providerReason: null,
  rounding: null,
  hold: null,
  disputes: [],
  refunds: [],
})

const refund = (fields: Partial<ConsoleRefund>): ConsoleRefund => ({
  id: 'a-refund',
  status: 'SUCCEEDED',
  reason: 'By bank transfer',
  failureReason: null,
  returnedElsewhere: false,
  origin: 'SHOP',
  stalled: false,
  overpayment: false,
  storeCredit: false,
  createdAt: '2026-03-02T09:30:00Z',
  amount: euros('10.00'),
  ...fields,
})

const LOST = { error: new Error('the connection is lost') }
const DONE = { data: { refundPayment: { payment: {}, userErrors: [] } } }

describe('a refund', () => {
  beforeEach(() => void executeMutation.mockReset())

  const orderWith = (payment: ConsolePayment) => ({ order: { items: [], payments: [payment] } as never })
  const offer = (payment: ConsolePayment) => mount(ItemActions, { props: orderWith(payment), global: global() })
  const open = (page: Pick<VueWrapper, 'get' | 'findAll'>) => page.get('button').trigger('click')
  const enter = async (page: Pick<VueWrapper, 'get' | 'findAll'>, amount: string, reason: string) => {
    const [amountInput, reasonInput] = page.findAll('form input')
    await amountInput?.setValue(amount)
    await reasonInput?.setValue(reason)
  }
  const confirm = async (page: Pick<VueWrapper, 'get' | 'findAll'>) => {
    await page.get('form').trigger('submit')
    await flushPromises()
  }
  const sent = () => executeMutation.mock.calls.map(([{ input }]) => input)

  it('reuses its idempotency key after a lost response, even if it succeeded', async () => {
    executeMutation.mockResolvedValueOnce(LOST).mockResolvedValueOnce(DONE)
    const page = offer(paid('0.00'))
    await open(page)
    await enter(page, '5', 'A broken bottle')
    await confirm(page)
    expect(page.emitted('tried')).toHaveLength(1)

    page.getComponent(PaymentRefundForm).vm.$emit('close')
    await page.setProps(orderWith({ ...paid('5.00'), refunds: [refund({ amount: euros('5.00') })] }))
    await open(page)
    await confirm(page)
    expect(sent()).toEqual([sent()[0], sent()[0]])
    expect(sent()[0]).toMatchObject({ amount: euros('5.00'), reason: 'A broken bottle' })
    expect(page.findComponent(PaymentRefundForm).exists()).toBe(false)
  })

  it('sends the refunded and pending amounts that were shown, to prevent a double refund', async () => {
    executeMutation.mockResolvedValue(DONE)
    const refunds = [
      refund({ amount: euros('3.00') }),
      refund({ amount: euros('1.50'), status: 'PENDING' }),
      refund({ amount: euros('2.00'), status: 'FAILED' }),
    ]
    const page = offer({ ...paid('3.00'), refunds })
    await open(page)
    await enter(page, '1', 'A broken bottle')
    await confirm(page)
    expect(sent()[0]).toMatchObject({ expectedRefunded: euros('4.50') })
  })

  it('of a bank transfer stays due, and is then recorded with the amount that is due', async () => {
    executeMutation.mockResolvedValue(DONE)
    const transfer = { ...paid('0.00'), manual: true }
    const page = offer(transfer)
    await open(page)
    await enter(page, '4', 'A broken bottle')
    await confirm(page)
    const due = show([{ ...transfer, refundDue: euros('4.00') }])
    await open(due)
    await due.findAll('form input')[1]?.setValue('Sent back')
    await confirm(due)
    expect(sent()).toMatchObject([
      { amount: euros('4.00'), recordLater: true, returnedElsewhere: false },
      { amount: euros('4.00'), recordLater: false, returnedElsewhere: true, expectedRefundDue: euros('4.00') },
    ])
  })

  it('gets a new idempotency key after a response', async () => {
    executeMutation.mockResolvedValue(DONE)
    const page = offer(paid('0.00'))
    for (const amount of ['1', '1.00']) {
      await open(page)
      await enter(page, amount, 'A broken bottle')
      await confirm(page)
    }
    const [first, second] = sent()
    expect(second).toEqual({ ...first, idempotencyKey: expect.any(String) })
    expect(second.idempotencyKey).not.toBe(first.idempotencyKey)
  })
})

describe('a refund in the list', () => {
  const withRefund = (fields: Partial<ConsoleRefund>) => show([{ ...paid('10.00'), refunds: [refund(fields)] }])

  it('shows why it failed', () => {
    const page = withRefund({ status: 'FAILED', failureReason: 'The card was closed' })
    expect(page.text()).toContain('The card was closed')
  })

  it('can be resent once it is stalled', async () => {
    executeMutation.mockReset().mockResolvedValue({ data: { resolveRefund: { payment: {}, userErrors: [] } } })
    const page = withRefund({ status: 'PENDING', stalled: true })
    await page.get('button').trigger('click')
    await page.get('form input').setValue('Not at Stripe')
    await page.get('form').trigger('submit')
    await flushPromises()
    const input = { paymentId: 'a-payment', refundId: 'a-refund', resolution: 'RESEND', reason: 'Not at Stripe' }
    expect(executeMutation.mock.calls).toEqual([[{ input: { ...input, idempotencyKey: expect.any(String) } }]])
  })

  it('can be reversed only if it was recorded manually', async () => {
    expect(withRefund({}).find('button').exists()).toBe(false)

    executeMutation.mockReset().mockResolvedValue({ data: { takeBackRefund: { payment: {}, userErrors: [] } } })
    const page = withRefund({ returnedElsewhere: true })
    await page.get('button').trigger('click')
    await page.get('form input').setValue(' It was never sent ')
    await page.get('form').trigger('submit')
    await flushPromises()
    const input = { paymentId: 'a-payment', refundId: 'a-refund', reason: 'It was never sent' }
    expect(executeMutation.mock.calls).toEqual([[{ input: { ...input, idempotencyKey: expect.any(String) } }]])
    expect(page.emitted('tried')).toHaveLength(1)
    expect(page.find('form').exists()).toBe(false)
  })
})
