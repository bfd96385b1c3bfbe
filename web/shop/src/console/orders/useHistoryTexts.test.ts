import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import { onTestPage } from '@/graphql/onTestPage'
import en from './i18n/en.json'
import { useHistoryTexts } from './useHistoryTexts'

it.each([
  [{ kind: 'order.ship', byStaff: true, actor: 'ines', text: 'DHL 1' }, 'A parcel was shipped by ines.', 'DHL 1'],
  [{ kind: 'order.fail', text: 'OUT_OF_STOCK' }, 'The order could not be completed.', 'Out of stock'],
  [{ kind: 'email.sent', text: 'invoice' }, 'The email “Invoice” was sent.', null],
  [{ kind: 'order.split', byStaff: true }, 'The order was updated by staff.', null],
])('%j reads “%s”', (entry, sentence, detail) => {
  const i18n = createI18n({ legacy: false, locale: 'en', messages: { en } })
  const { used } = onTestPage(() => useHistoryTexts(() => 'kinds'), () => ({}), [i18n])
  expect(used({ at: '', byStaff: false, actor: null, text: null, amount: null, emailId: null, ...entry })).toEqual({ sentence, detail })
})

it('every email to an order’s customer has a name', () => {
  const files = readdirSync(join(import.meta.dirname, '../../../../../services/orders/templates/en'))
  const templates = files.flatMap((file) => /^(?!_|staff_|account_|newsletter_|checkout_reminder|back_in_stock|stock_confirmation)(\w+)\.en\.txt$/.exec(file)?.[1] ?? [])
  expect(Object.keys(en.consoleOrders.history.emails).sort()).toEqual([...templates, 'other'].sort())
})
