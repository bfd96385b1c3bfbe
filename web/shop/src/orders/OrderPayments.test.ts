import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import en from './i18n/en.json'
import OrderPayments from './OrderPayments.vue'

it('says so if the payment is unavailable', () => {
  const i18n = createI18n({ legacy: false, locale: 'en', messages: { en } as never })
  const page = mount(OrderPayments, { props: { payments: null }, global: { plugins: [i18n] } })
  expect(page.text()).toBe((i18n.global as unknown as { t: (key: string) => string }).t('orders.paymentUnknown'))
})
