import { mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import OrderActions from './OrderActions.vue'
import type { ConsoleOrder } from './useOrders'

vi.mock('@urql/vue', async (original) => ({
  ...(await original<object>()),
  useMutation: () => ({ executeMutation: vi.fn() }),
}))

const stubs = {
  ActionDialog: { props: ['disabled'], template: '<form :data-disabled="disabled"><slot /></form>' },
  Button: { template: '<button><slot /></button>' },
  Checkbox: { emits: ['update:modelValue'], template: '<i id="anyway" @click="$emit(\'update:modelValue\', true)" />' },
  TrackingInputs: true,
}

async function askToShip(flags: string[]) {
  const order = { status: 'CONFIRMED', tracking: null, payments: [{ flags }] } as unknown as ConsoleOrder
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const page = mount(OrderActions, { props: { order, saga: null }, global: { plugins: [i18n], stubs } })
  await page.get('button').trigger('click')
  return page.get('form')
}

it('ships a flagged order only after an explicit confirmation', async () => {
  expect((await askToShip([])).attributes('data-disabled')).toBe('false')

  const dialog = await askToShip(['DISPUTED'])
  expect(dialog.get('[role=alert]').text()).toContain('consoleOrders.flags.DISPUTED.name')
  expect(dialog.attributes('data-disabled')).toBe('true')
  await dialog.get('#anyway').trigger('click')
  expect(dialog.attributes('data-disabled')).toBe('false')
})
