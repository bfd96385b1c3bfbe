import { expect, it } from 'vitest'
import { CSV_COLUMNS, csvRow } from './customerCsv'
import { changesOf, formOf } from './customerForm'
import type { Customer } from './useCustomers'

const ada = {
  email: 'ada@example.com',
  note: 'Calls on Fridays',
  tags: ['trade'],
  addresses: [{ city: 'Bonn' }],
  newsletterConsentAt: '2026-01-02T03:04:05Z',
  totalSpent: [{ amount: '5.00', currencyCode: 'CHF' }, { amount: '12.50', currencyCode: 'EUR' }],
} as Customer

it('sends only the changed fields, including cleared ones', () => {
  expect(changesOf(formOf(ada), { ...formOf(ada), email: ' ada@example.com ', note: '', tags: [] })).toEqual({ note: '', tags: [] })
})

it('exports other currencies apart from the shop’s', () => {
  const cells = Object.fromEntries(csvRow(ada, 'EUR', 'de-DE').map((cell, at) => [CSV_COLUMNS[at], cell]))
  expect(cells).toMatchObject({ name: '', city: 'Bonn', total_spent: '12,50', spent_in_other_currencies: '5.00 CHF', note: ada.note })
})
