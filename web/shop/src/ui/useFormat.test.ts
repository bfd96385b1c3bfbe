import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import { setShop } from '@/shop/useShop'
import type { Shop } from '@/shop/useShop'
import { useFormat } from './useFormat'

function shown(locale: string, shop: Partial<Shop>, show: (format: ReturnType<typeof useFormat>) => string) {
  setShop(shop)
  const i18n = createI18n({ legacy: false, locale })
  return mount(() => show(useFormat()), { global: { plugins: [i18n] } }).text().replace(/\s/g, ' ')
}

it.each([
  ['en', { currency: 'USD' }, 'USD', '$29.00'],
  ['en', { currency: 'CAD' }, 'CAD', '$29.00'],
  ['en', { currency: 'CAD' }, 'USD', 'US$29.00'],
  ['en', {}, 'EUR', '€29.00'],
  ['de', {}, 'EUR', '29,00 €'],
  ['en', { locale: 'de-DE' }, 'EUR', '29,00 €'],
])('in %s, a shop with %j writes %s as %s', (language, shop, currencyCode, text) => {
  expect(shown(language, shop, ({ money }) => money({ amount: '29.00', currencyCode }))).toBe(text)
})

it.each([
  ['en', 'February 28, 2026'],
  ['de', '28. Februar 2026'],
])('a date in %s is in the time zone of the shop', (language, text) => {
  expect(shown(language, { locale: 'en-US', timeZone: 'America/New_York' }, ({ date }) => date('2026-03-01T04:30:00Z'))).toBe(text)
})

it('a deadline names its time zone', () => {
  const shop = { locale: 'en-US', timeZone: 'America/New_York' }
  expect(shown('en', shop, ({ deadline }) => deadline('2026-03-01T04:30:00Z'))).toBe('February 28, 2026 at 11:30 PM EST')
})
