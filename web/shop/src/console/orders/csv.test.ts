import { expect, it } from 'vitest'
import { toCsv } from './csv'
import type { BookedOrder } from './useOrderExport'

const euros = (amount: string) => ({ amount, currencyCode: 'EUR' })
const order: BookedOrder = {
  id: 'an-order',
  number: 'P-100001',
  status: 'CONFIRMED',
  createdAt: '2026-11-20T23:30:00.123456+01:00',
  subtotal: euros('1234567890118.20'),
  shippingTotal: euros('4.90'),
  taxTotal: euros('0.00'),
  includedTax: euros('197115881279.32'),
  total: euros('1234567890123.10'),
  discountTotal: euros('4.25'),
  shippingDiscount: euros('1.00'),
  discounts: [{ code: 'TEN' }, { code: null }, { code: 'SHIP' }],
  shippingMethod: { name: 'Express' },
  shippingAddress: {
    ...{ fullName: 'Ada', company: 'Engines', line1: '1 Way', line2: null, city: 'Portland', regionCode: 'OR' },
    ...{ postalCode: '97201', countryCode: 'US', phone: null, formatted: [] },
  },
  billingAddress: null,
  customer: { id: 'ada', email: 'ada@prost.example' },
  payments: [{ id: 'a-payment', captured: euros('1234567890123.10'), refunded: euros('0.30') }],
}

const lineOf = (changes: Partial<BookedOrder>) => toCsv([{ ...order, ...changes }], 'en-IE').split('\n')[1]

it('exports exact amounts and UTC times', () => {
  expect(toCsv([order], 'en-IE')).toBe(
    '\uFEFForder,placed_at_utc,state,email,total,currency,paid,refunded,payment,' +
      'subtotal,shipping,added_tax,included_tax,number,' +
      'shipping_name,shipping_company,shipping_line1,shipping_line2,shipping_city,shipping_region,shipping_postal_code,shipping_country,' +
      'billing_name,billing_company,billing_line1,billing_line2,billing_city,billing_region,billing_postal_code,billing_country,' +
      'discount,shipping_discount,discount_codes,shipping_method\n' +
      'an-order,2026-11-20 22:30:00,CONFIRMED,ada@prost.example,1234567890123.10,EUR,1234567890123.10,0.30,a-payment,' +
      '1234567890118.20,4.90,0.00,197115881279.32,P-100001,Ada,Engines,1 Way,,Portland,OR,97201,US,,,,,,,,,4.25,1.00,TEN SHIP,Express',
  )
})

it.each([
  [euros('12.50'), '12.50,EUR,0.00,0.00,'],
  [{ amount: '500', currencyCode: 'JPY' }, '500,JPY,0,0,'],
])('exports an unpaid order with the decimal places of %j', (total, sums) => {
  expect(lineOf({ total, customer: null, payments: [] })).toContain(`an-order,2026-11-20 22:30:00,CONFIRMED,,${sums},`)
})

it('uses decimal commas and semicolons for German', () => {
  expect(toCsv([order], 'de-DE').split('\n')[1]).toBe(
    'an-order;2026-11-20 22:30:00;CONFIRMED;ada@prost.example;1234567890123,10;EUR;1234567890123,10;0,30;a-payment;' +
      '1234567890118,20;4,90;0,00;197115881279,32;P-100001;Ada;Engines;1 Way;;Portland;OR;97201;US;;;;;;;;;4,25;1,00;TEN SHIP;Express',
  )
})

it('escapes customer data that a spreadsheet would run as a formula', () => {
  expect(lineOf({ customer: { id: 'eve', email: '=1+1@prost.example' } })).toContain(`,"'=1+1@prost.example",`)
})

it('a shop outside UTC also gets its local time', () => {
  const lines = toCsv([order], 'en-US', 'Asia/Kolkata').split('\n')
  expect(lines.map((line) => line.split(',').at(-1))).toEqual(['placed_at_local', '2026-11-21 04:00:00'])
})
