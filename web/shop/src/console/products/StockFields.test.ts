import { mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { reactive } from 'vue'
import { createI18n } from 'vue-i18n'
import { emptyForm } from './productForm'
import StockFields from './StockFields.vue'

vi.mock('./useVariantWarnings', () => ({ useVariantWarnings: () => ({}) }))

function show(unstocked: boolean) {
  const form = reactive(emptyForm('EUR'))
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const page = mount(StockFields, { props: { form, unstocked }, global: { plugins: [i18n], stubs: { CheckboxIndicator: true, FoldedSection: { render: () => null } } } })
  const toggleShipping = () => page.findAll('[role=checkbox]').at(-1)?.trigger('click')
  return { form, toggleShipping, choose: (policy: string) => page.findAll('select').at(-1)?.setValue(policy) }
}

it('tracks a new variant only while it is shipped, until staff choose a policy', async () => {
  const { form, toggleShipping, choose } = show(true)
  await toggleShipping()
  expect([form.requiresShipping, form.stockPolicy]).toEqual([false, 'UNTRACKED'])
  await toggleShipping()
  expect(form.stockPolicy).toBe('TRACKED')
  await choose('BACKORDER')
  await toggleShipping()
  expect(form.stockPolicy).toBe('BACKORDER')
})

it('keeps tracking a variant that is saved or has stock', async () => {
  const { form, toggleShipping } = show(false)
  await toggleShipping()
  expect([form.requiresShipping, form.stockPolicy]).toEqual([false, 'TRACKED'])
})
