import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import EmailDialog from './EmailDialog.vue'

const executeMutation = vi.fn()
vi.mock('@urql/vue', async (original) => ({ ...(await original<object>()), useMutation: () => ({ executeMutation }) }))
vi.mock('@nuxt/ui/composables/useToast', () => ({ useToast: () => ({ add: () => undefined }) }))

const stubs = { ActionDialog: { template: '<form @submit.prevent="$emit(\'confirm\')"><slot /></form>', emits: ['confirm'] } }

it.each([
  ['an admin', { role: 'ADMIN', permissions: [] }, 'correct horse'],
  ['a staff member', { role: 'USER', permissions: ['ORDERS_READ'] }, 'correct horse'],
  ['a customer', { role: 'USER', permissions: [] }, undefined],
])('asks for the password only for an account with permissions: %s', async (_, access, currentPassword) => {
  executeMutation.mockResolvedValue({ data: { updateProfile: { userErrors: [] } } })
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const customer = { id: 'ada', email: 'ada@example.com', ...access } as never
  const page = mount(EmailDialog, { props: { customer }, global: { plugins: [i18n], stubs } })
  await page.findAll('input')[1]?.setValue('correct horse')
  await page.get('form').trigger('submit')
  await flushPromises()
  expect(executeMutation.mock.lastCall?.[0].input.currentPassword).toBe(currentPassword)
})
