import { computed, ref, watch } from 'vue'
import type { Ref } from 'vue'
import type { Cart } from '@/cart/useCart'
import { currenciesOf, market, markets } from '@/shop/market'
import { destinationOf } from './destinations'
import type { Destination } from './destinations'

/** The currency for an order to a country: one that the shopper picked, or else the country's, if a zone ships in it. */
export function shippingCurrency(zones: readonly Destination[], country: string): string | undefined {
  const { countryCode, currencyCode } = market.value
  const offered = currenciesOf(country)
  const picked = offered.filter((code) => code === currencyCode && code !== currenciesOf(countryCode)[0])
  return [...picked, ...offered].find((code) => zones.length === 0 || destinationOf(zones, code, country))
}

/** Moves the shopper, and so the cart, to the market of the shipping country. */
export function useShippingMarket(cart: Ref<Cart | null>, zones: Readonly<Ref<readonly Destination[] | undefined>>, country: Readonly<Ref<string>>) {
  const changedTo = ref<string>()

  function followCountry() {
    if (!zones.value || !country.value || !cart.value) return
    const present = cart.value.total.currencyCode
    // Without a zone, the order can still be collected.
    const currencyCode = shippingCurrency(zones.value, country.value) ?? currenciesOf(country.value).find((code) => code === present)
    if (!currencyCode) return
    changedTo.value = currencyCode === present ? undefined : currencyCode
    market.value = { countryCode: country.value, currencyCode }
  }
  watch([country, () => markets.value.length, () => Boolean(zones.value && cart.value)], followCountry, { immediate: true })

  return {
    followCountry,
    /** The cart's currency, if the shipping country has changed it. */
    newCurrency: computed(() => (changedTo.value === cart.value?.total.currencyCode ? changedTo.value : undefined)),
  }
}
