import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import AdjustForm from './AdjustForm.vue'
import { variant } from './testVariant'

const { executeMutation } = vi.hoisted(() => ({ executeMutation: vi.fn() }))
vi.mock('@urql/vue', async (original) => ({ ...(await original<object>()), useMutation: () => ({ executeMutation }) }))
vi.mock('@nuxt/ui/composables/useToast', () => ({ useToast: () => ({ add: () => undefined }) }))
vi.mock('./useLocations', () => ({ useLocations: () => ({ locations: { value: [] }, options: [], hasSeveral: false }) }))

const stubs = {
  Button: true,
  Input: true,
  FormField: { template: '<div><slot /></div>' },
  InputNumber: {
    template: '<input type="number" @input="$emit(\'update:modelValue\', Number($event.target.value))" />',
    emits: ['update:modelValue'],
  },
}

it('a count sends the units on hand that were shown, and has them reloaded after a conflict', async () => {
  const refusal = { code: 'STOCK_CHANGED', field: null, message: '' }
  executeMutation.mockResolvedValue({ data: { countStock: { results: [], userErrors: [refusal] } } })
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const form = mount(AdjustForm, { props: { variant: variant('saddle') }, global: { plugins: [i18n], stubs } })

  await form.get('input[type=number]').setValue('3')
  expect(form.text()).toContain('belowCommitted')
  await form.get('form').trigger('submit')
  await flushPromises()
  expect(executeMutation.mock.calls[0]?.[0].input.items).toEqual([{ productId: 'saddle', locationId: 'main', onHand: 3, expectedOnHand: 13 }])
  expect(form.emitted('attempted')).toHaveLength(1)
})
