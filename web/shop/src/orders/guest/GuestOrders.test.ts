import { mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import GuestOrders from './GuestOrders.vue'
import type { useGuestOrders } from './useGuestOrders'

vi.mock('@urql/vue', async (original) => ({ ...(await original<object>()), useMutation: () => ({}) }))

it('lists linked orders while a new address is unconfirmed', () => {
  const orders = [{ id: 'order', number: 'P-1', createdAt: '2026-03-01T09:30:00Z' }]
  const guest = { orders, emailToConfirm: 'new@prost.example' } as unknown as ReturnType<typeof useGuestOrders>
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  const stubs = { RouterLink: { template: '<a><slot /></a>' }, StatusText: true, MoneyText: true, Button: true }
  const page = mount(GuestOrders, { props: { guest }, global: { plugins: [i18n], stubs } })
  expect(page.findAll('a, h2').map((element) => element.text())).toEqual(['orders.guest.title', 'P-1', 'orders.guest.offer'])
})
