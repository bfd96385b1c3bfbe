import { expect, it } from 'vitest'
import { formOf, inputOf, placeErrors, problemsOf, rebase } from './settingsForm'
import type { Settings } from './settingsForm'

const saved = formOf({
  name: 'Prost',
  locale: 'de-DE',
  currency: 'EUR',
  languages: ['en', 'de'],
  timeZone: 'UTC',
  withdrawalForm: false,
  maxOpenOrders: 5,
  lowStockThreshold: 5,
  reminders: { abandonedCheckout: false, delayMinutes: 60, backInStock: false },
  backorderDays: 14,
  minimumOrderValue: null,
  seller: {},
  home: {},
  tracking: {},
  filters: { limitTags: false, tags: [], hidden: [] },
  passwordPage: { enabled: false },
  bankTransfer: { enabled: false, days: 7 },
  cashOnDelivery: { enabled: false, countryCodes: [] },
  invoices: { timing: 'CONFIRMATION', invoicePrefix: 'INV', creditNotePrefix: 'CN' },
  reviews: { enabled: false, invite: 'NOBODY', invitationDays: 3 },
  returns: { days: 30, instructions: '' },
} as unknown as Settings)

it('sends only the changed fields, in the types of the API', () => {
  const form = {
    ...saved,
    locale: '',
    languages: 'de',
    notificationEmails: 'a@shop.example; b@shop.example,',
    'seller.city': ' Portland ',
    'seller.regionCode': 'OR',
    'bankTransfer.days': '14',
    'invoices.timing': 'SHIPMENT',
    'returns.days': '0',
  }
  expect(inputOf(form, saved)).toEqual({
    locale: '',
    languages: ['de'],
    notificationEmails: ['a@shop.example', 'b@shop.example'],
    seller: { city: 'Portland', regionCode: 'OR' },
    bankTransfer: { days: 14 },
    invoices: { timing: 'SHIPMENT' },
    returns: { days: 0 },
  })
})

it('sends the maximum for cash on delivery in the shop’s currency, and clears it with null', () => {
  const limited = { ...saved, 'cashOnDelivery.maxTotal': '99,5' }
  expect(inputOf({ ...limited, currency: 'CHF' }, limited).cashOnDelivery).toEqual({ maxTotal: { amount: '99.50', currencyCode: 'CHF' } })
  expect(inputOf(saved, limited)).toEqual({ cashOnDelivery: { maxTotal: null } })
  expect(problemsOf({ ...saved, 'cashOnDelivery.maxTotal': 'ten' })).toHaveLength(1)
})

it('keeps own edits on top of newer settings', () => {
  const newer = { ...saved, name: 'Theirs', currency: 'USD' }
  expect(rebase({ ...saved, name: 'Mine' }, saved, newer)).toEqual({ ...saved, name: 'Mine', currency: 'USD' })
})

it('names each invalid field', () => {
  expect(problemsOf(saved)).toEqual([])
  const form = { ...saved, name: ' ', 'bankTransfer.enabled': true, 'returns.days': '366', maxOpenOrders: '1.5' }
  expect(problemsOf(form).map(({ name }) => name)).toEqual(['name', 'bankTransfer.instructions', 'returns.days', 'maxOpenOrders'])
})

it('shows every error of the server, at its field if the form has one', () => {
  const fields = [['seller', 'email'], ['notificationEmails', '1'], ['expectedRevision'], null]
  const { atFields, general } = placeErrors(fields.map((field) => ({ code: 'VALIDATION_FAILED', field, message: '' })), saved)
  expect(atFields.map(({ field }) => field)).toEqual([['seller', 'email'], ['notificationEmails']])
  expect(general).toHaveLength(2)
})
