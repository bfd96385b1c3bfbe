import { enableAutoUnmount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { createI18n } from 'vue-i18n'
import en from '@/app/i18n/en.json'
import { onTestPage } from '@/graphql/onTestPage'
import { grant, onSession } from '@/graphql/testSession'
import { keyOf, market, markets } from '@/shop/market'
import { useCartMarket } from './useCartMarket'

const add = vi.hoisted(() => vi.fn())
vi.mock('@nuxt/ui/composables/useToast', () => ({ useToast: () => ({ add }) }))
enableAutoUnmount(afterEach)

it('the cart follows the market, and the market returns to a cart that cannot follow', async () => {
  const cart = { id: 'a-cart', status: 'ACTIVE', countryCode: 'DE', total: { currencyCode: 'EUR' } }
  markets.value = [{ countryCode: null, currencyCode: 'EUR', currencyCodes: ['EUR', 'CHF', 'USD'] }]
  const asked: string[] = []
  onTestPage(
    () => [useCartMarket()],
    ({ variables: { input } }) => {
      if (!input) return { me: { id: 'ada', cart } }
      asked.push(input.currencyCode)
      if (input.currencyCode === 'USD') return { setCartMarket: { userErrors: [{ code: 'CURRENCY_MISMATCH' }] } }
      Object.assign(cart, { countryCode: input.countryCode, total: { currencyCode: input.currencyCode } })
      // The shopper chooses again before the response arrives.
      market.value = { countryCode: 'US', currencyCode: 'USD' }
      return { setCartMarket: { userErrors: [] } }
    },
    [onSession(() => Promise.resolve(grant('ada'))).plugin, createI18n({ legacy: false, locale: 'en', messages: { en } })],
  )
  await expect.poll(() => keyOf(market.value), { timeout: 10_000 }).toBe('DE EUR')
  market.value = { countryCode: 'CH', currencyCode: 'CHF' }
  await expect.poll(() => add.mock.lastCall?.[0].title, { timeout: 10_000 }).toContain('not available in USD')
  expect([keyOf(market.value), asked]).toEqual(['CH CHF', ['CHF', 'USD']])
})
