import { useLocalStorage } from '@vueuse/core'
import { computed, shallowRef } from 'vue'
import { browserLanguages, isConsolePath } from '@/app/i18n/preferred'
import type { ResultOf } from '@/graphql/tada'
import type { SellingQuery } from './documents'

/** The country and currency that select a shopper's prices. */
export interface Market {
  countryCode: string | null
  currencyCode: string | null
}

type Markets = NonNullable<ResultOf<typeof SellingQuery>['markets']>

/** The countries with prices of their own, after an entry for all others. Empty in a shop with one set of prices. */
export const markets = shallowRef<Markets>([])

/** The currencies that a country can pay in, its default first. */
export const currenciesOf = (country: string | null) =>
  (markets.value.find(({ countryCode }) => countryCode === country) ?? markets.value[0])?.currencyCodes ?? []

/** A market as text, such as `CH CHF`; null for the base market. */
export const keyOf = ({ countryCode, currencyCode }: Partial<Market>) =>
  countryCode || currencyCode ? `${countryCode ?? ''} ${currencyCode ?? ''}` : null

const stored = useLocalStorage<string | null>('prost.market', null, { writeDefaults: false })

/** The shopper's market, which all tabs share, as they share the cart. */
export const market = computed<Market>({
  get() {
    const [country, currency] = stored.value?.split(' ') ?? []
    return { countryCode: country || null, currencyCode: currency || null }
  },
  set: (chosen) => (stored.value = keyOf(chosen)),
})

const { country, currency } = document.documentElement.dataset
/** The market of the page's first data, which a link such as the product feed's can name. */
export const servedMarket = isConsolePath(location.pathname) ? null : keyOf({ countryCode: country, currencyCode: currency })
if (servedMarket) stored.value = servedMarket
// Otherwise a reload would undo a later choice. A crawler must stay at the URL that it asked for.
if (servedMarket && browserLanguages.length > 0) {
  const url = new URL(location.href)
  for (const name of ['country', 'currency']) url.searchParams.delete(name)
  history.replaceState(history.state, '', url)
}

/** Takes the shop's markets. A new visitor starts in their browser's country, and a currency that is gone is replaced. */
export function setMarkets(offered: Markets) {
  markets.value = offered
  const region = offered.find(({ countryCode }) => browserLanguages[0]?.endsWith(`-${countryCode}`))
  const wanted = stored.value ? market.value : region
  if (!wanted) return
  const currencies = currenciesOf(wanted.countryCode)
  const currencyCode = currencies.find((code) => code === wanted.currencyCode) ?? currencies[0]
  stored.value = currencyCode ? keyOf({ ...wanted, currencyCode }) : null
}
