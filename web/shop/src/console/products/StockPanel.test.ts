import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { ref } from 'vue'
import { createI18n } from 'vue-i18n'
import { asStaff } from '@/graphql/testSession'
import StockPanel from './StockPanel.vue'

const { executeMutation, retry } = vi.hoisted(() => ({ executeMutation: vi.fn(), retry: vi.fn() }))
vi.mock('@urql/vue', async (original) => ({ ...(await original<object>()), useMutation: () => ({ executeMutation }) }))
vi.mock('@nuxt/ui/composables/useToast', () => ({ useToast: () => ({ add: () => undefined }) }))
vi.mock('./useProducts', () => ({
  useStockHistory: () => ({
    stockQuantity: ref(7),
    changes: ref([]),
    hasMore: ref(false),
    error: ref(null),
    fetching: ref(false),
    retry,
  }),
}))

const stubs = {
  Button: true,
  Icon: true,
  FormField: { template: '<div><slot /></div>' },
  InputNumber: {
    template: '<input type="number" @input="$emit(\'update:modelValue\', Number($event.target.value))" />',
    emits: ['update:modelValue'],
  },
  Input: {
    template: '<input name="reason" @input="$emit(\'update:modelValue\', $event.target.value)" />',
    emits: ['update:modelValue'],
  },
}

it('setting the quantity sends the stock that was shown, and reloads it after a conflict', async () => {
  const refusal = { code: 'STOCK_CHANGED', field: null, message: '' }
  executeMutation.mockResolvedValue({ data: { adjustStock: { product: null, userErrors: [refusal] } } })
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const page = mount(StockPanel, { props: { id: 'tea', quantity: 8, backordered: 0 }, global: { plugins: [i18n, asStaff('CATALOGUE_WRITE')], stubs } })

  await page.findAll('input[type=radio]')[1]?.setValue()
  await page.get('input[type=number]').setValue('9')
  await page.get('input[name=reason]').setValue('Stock-take')
  await page.get('form').trigger('submit')
  await flushPromises()
  expect(executeMutation.mock.calls[0]?.[0].input).toMatchObject({ setTo: 9, expectedStock: 7 })
  expect(retry).toHaveBeenCalledOnce()
})
