import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import { setShop } from '@/shop/useShop'
import { formOf } from './discountForm'
import type { DiscountForm } from './discountForm'
import DiscountSummary from './DiscountSummary.vue'
import texts from './i18n/en.json'

function summaryOf(changes: Partial<DiscountForm>) {
  setShop({ locale: 'en-US', timeZone: 'America/Los_Angeles' })
  const i18n = createI18n({ legacy: false, locale: 'en', messages: { en: texts } as never })
  const page = mount(DiscountSummary, { props: { form: { ...formOf(undefined, 'EUR', 'en'), ...changes } }, global: { plugins: [i18n] } })
  return page.findAll('p, li').map((line) => line.text())
}

it('states every condition, with the days as entered and the time zone', () => {
  const selection = { target: 'PRODUCT' as const, scope: 'some', productGroupIds: ['mug', 'cap'], categoryIds: ['tea'] }
  const conditions = { minSubtotal: '50', usageLimit: '1000', perCustomerLimit: '1', combinable: false, endsOn: '2027-03-01' }
  expect(summaryOf({ code: '<b>TEA</b>', kind: 'amount', amount: '5', ...selection, ...conditions })).toEqual([
    '€5.00 off selected products',
    'Customers enter the code <b>TEA</b>',
    'For 2 products',
    'For 1 category',
    'Minimum purchase of €50.00',
    '1,000 uses in total',
    '1 use per customer',
    'Can’t be combined with other discounts',
    'Through Mar 1, 2027 (America/Los_Angeles)',
  ])
})

it.each([
  ['100', 'Free shipping'],
  ['12.5', '12.5% off shipping'],
  ['half', 'No value yet'],
])('describes %s percent off shipping as %s', (percent, headline) => {
  expect(summaryOf({ target: 'SHIPPING', percent })[0]).toBe(headline)
})
