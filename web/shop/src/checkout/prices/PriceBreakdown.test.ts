import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import cart from '@/cart/i18n/en.json'
import type { Prices } from './breakdown'
import en from '../i18n/en.json'
import PriceBreakdown from './PriceBreakdown.vue'

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })
const none = euros('0.00')
const PLAIN: Prices = { itemsTotal: euros('20.00'), requiresShipping: true, shippingTotal: none, taxTotal: none, includedTax: none, total: euros('20.00') }

function rowsShown(changes: Partial<Prices>, busy = false) {
  const i18n = createI18n({ legacy: false, locale: 'en', messages: { en: { ...en, ...cart } } as never })
  const page = mount(PriceBreakdown, { props: { prices: { ...PLAIN, ...changes }, busy }, global: { plugins: [i18n], stubs: { Skeleton: true } } })
  return page.findAll('dt').map((term) => `${term.text()}: ${term.element.nextElementSibling?.textContent?.trim()}`)
}

it('lists each discount, shipping before its discount, and each rate that is not zero', () => {
  const rows = rowsShown({
    discounts: [
      { name: null, code: 'SHIP', target: 'SHIPPING', amount: euros('4.00') },
      { name: 'Sale', code: null, target: 'ORDER', amount: euros('2.00') },
    ],
    shippingMethod: { name: 'Express', pickup: false, description: null, minDays: null, maxDays: null },
    shippingTotal: euros('2.00'),
    shippingDiscount: euros('4.00'),
    taxLines: [
      { name: null, percent: '8.875', reverseCharge: false, amount: euros('1.00') },
      { name: null, percent: '0', reverseCharge: false, amount: none },
    ],
    taxTotal: euros('1.00'),
    total: euros('21.00'),
  })
  expect(rows).toEqual([
    'Subtotal: €20.00',
    'Sale: -€2.00',
    'Shipping (Express): €6.00',
    'Discount (SHIP): -€4.00',
    'Tax (8.875%): €1.00',
    'Total: €21.00',
  ])
})

it('shows the included tax of an order without tax lines after the total', () => {
  expect(rowsShown({ includedTax: euros('3.19') })).toEqual(['Subtotal: €20.00', 'Shipping: Free', 'Total: €20.00', 'Included tax: €3.19'])
})

it('has no shipping row if nothing is shipped', () => {
  expect(rowsShown({ requiresShipping: false })).toEqual(['Total: €20.00'])
})

it('keeps its rows but shows no outdated amounts while busy', () => {
  expect(rowsShown({}, true)).toEqual(['Subtotal: €20.00', 'Shipping: ', 'Total: '])
})
