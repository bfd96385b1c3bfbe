import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import RefundReturnDialog from './RefundReturnDialog.vue'

const executeMutation = vi.fn()
vi.mock('@urql/vue', async (original) => ({ ...(await original<object>()), useMutation: () => ({ executeMutation }) }))
vi.mock('@nuxt/ui/composables/useToast', () => ({ useToast: () => ({ add: () => undefined }) }))
vi.mock('../afterSale/useRefundPreview', async () => {
  const { ref } = await import('vue')
  const preview = ref({ amount: { amount: '9.99', currencyCode: 'EUR' } })
  return { useRefundPreview: () => ({ preview, errors: ref([]), fault: ref(), loading: ref(false), reload: () => undefined }) }
})

const stubs = {
  Modal: { template: '<div><slot name="body" /></div>' },
  Button: true,
  Checkbox: true,
  DestinationSelect: true,
  RefundSummary: true,
}

it.each([
  ['BANK_TRANSFER', null, true],
  ['HOSTED', [{ manual: false }], false],
  ['HOSTED', [{ manual: false }, { manual: true }], true],
])('leaves only the refund of money paid to staff due: %s %j', async (paymentMethodKind, payments, recordLater) => {
  executeMutation.mockResolvedValue({ data: { refundReturn: { userErrors: [] } } })
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const order = { id: 'an-order', paymentMethodKind, payments, current: { shippingTotal: { amount: '0.00' } } } as never
  const request = { id: 'a-return', number: 'P-100001-R1', items: [] } as never
  const page = mount(RefundReturnDialog, { props: { order, request }, global: { plugins: [i18n], stubs } })
  await page.get('form').trigger('submit')
  await flushPromises()
  expect(executeMutation.mock.lastCall?.[0].input).toMatchObject({ id: 'a-return', recordLater })
})

it.each([
  ['a-withdrawal', 2, true],
  ['a-withdrawal', 1, false],
  [null, 2, false],
])('proposes the shipping for a withdrawal of everything: %s of %i units', async (withdrawalId, receivedQuantity, refundShipping) => {
  executeMutation.mockResolvedValue({ data: { refundReturn: { userErrors: [] } } })
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const current = { shippingTotal: { amount: '6.05' }, items: [{ item: { id: 'tea' }, quantity: 2 }] }
  const order = { id: 'an-order', payments: [], current, items: [{ id: 'tea', requiresShipping: true }] } as never
  const request = { id: 'a-return', withdrawalId, items: [{ itemId: 'tea', receivedQuantity }] } as never
  const page = mount(RefundReturnDialog, { props: { order, request }, global: { plugins: [i18n], stubs } })
  await page.get('form').trigger('submit')
  await flushPromises()
  expect(executeMutation.mock.lastCall?.[0].input).toMatchObject({ refundShipping })
})
