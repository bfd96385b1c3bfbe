import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { FIELDS, placesOf, search } from './places'

const placesIn = (texts: object) =>
  placesOf((key) => (key.split('.').reduce<unknown>((inner, name) => (inner as Record<string, unknown> | undefined)?.[name], texts) as string | undefined) ?? '')
// Imported translations are compiled, so read the files.
const files = readdirSync('src/console', { recursive: true, encoding: 'utf8' })
const textsIn = (language: string): object =>
  Object.assign({}, ...files.filter((file) => file.endsWith(`i18n/${language}.json`)).map((file) => JSON.parse(readFileSync(`src/console/${file}`, 'utf8'))))
const places = { en: placesIn(textsIn('en')), de: placesIn(textsIn('de')) }

it.each([
  ['en', 'backup', 'settings/backups'],
  ['en', 'VAT', 'taxes'],
  ['en', 'vat number', 'settings/general#seller'],
  ['en', 'smtp', 'settings/email#mailServer'],
  ['en', 'e-mail', 'settings/email'],
  ['en', 'Stripe', 'settings/payments#providers'],
  ['en', '2FA', 'security'],
  ['en', 'sign in with Google', 'settings/login'],
  ['de', 'SSO', 'settings/login'],
  ['en', 'two factor', 'security'],
  ['en', 'change my currency', 'settings/general'],
  ['en', 'timezone', 'settings/general'],
  ['en', 'numbers invoice', 'settings/invoices'],
  ['en', 'return periods', 'settings/returns'],
  ['en', 'Google Analytics', 'settings/tracking'],
  ['en', 'password', 'settings/password'],
  ['en', 'logo', 'theme'],
  ['en', 'fonts', 'theme'],
  ['en', 'low stock', 'settings/stock'],
  ['en', 'reverse charge', 'settings/checkout#business'],
  ['en', 'free shipping', 'destinations'],
  ['en', 'privacy policies', 'pages'],
  ['en', 'data retention', 'settings/privacy'],
  ['de', 'Datenschutz', 'settings/privacy'],
  ['en', 'coupon', 'discounts'],
  ['en', 'gift card', 'gift-cards'],
  ['en', 'days to send back', 'settings/returns'],
  ['en', 'backup location', 'settings/backups'],
  ['en', 'google analytics id', 'settings/tracking'],
  ['en', 'low stock warning', 'settings/stock'],
  ['en', 'pay courier cash', 'settings/payments#manual'],
  ['en', 'message above header', 'theme'],
  ['en', 'change the fonts somehow', 'theme'],
  ['en', 'postcode', 'destinations'],
  ['en', 'zip code', 'destinations'],
  ['en', 'island', 'destinations'],
  ['en', 'weight', 'destinations'],
  ['en', 'click and collect', 'destinations'],
  ['en', 'domain', 'settings/general#domain'],
  ['de', 'PLZ', 'destinations'],
  ['de', 'Postleitzahl', 'destinations'],
  ['de', 'Inselzuschlag', 'destinations'],
  ['de', 'Gewicht', 'destinations'],
  ['de', 'Domain', 'settings/general#domain'],
  ['de', 'Retouren', 'settings/returns'],
  ['de', 'Backups', 'settings/backups'],
  ['de', 'mwst', 'taxes'],
  ['de', 'Waehrung', 'settings/general'],
  ['de', 'uberweisung', 'settings/payments#manual'],
  ['de', 'Rechnungsnummern', 'settings/invoices'],
  ['de', 'Impressum', 'pages'],
] as const)('in %s, "%s" leads to /console/%s', (language, query, path) => {
  expect(search(places[language], query)[0]?.to).toBe(`/console/${path}`)
})

it.each(['', ' - ', 'ada@example.com', '10042'])('"%s" finds no page', (query) => {
  expect(search(places.en, query)).toEqual([])
})

it.each(Object.values(places).map((all) => [all]))('finds the three topics that were connections', (all) => {
  expect(search(all, 'connections').map(({ id }) => id)).toEqual(['email', 'payments', 'backups'])
})

it('has a text for every title and label', () => {
  const all = [...places.en, ...places.de]
  expect(all.filter(({ title, labels }) => !title || title.endsWith('› ') || labels.includes('')).map(({ id }) => id)).toEqual([])
  expect(all.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(FIELDS)))
})
