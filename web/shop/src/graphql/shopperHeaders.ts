import { computed, ref } from 'vue'
import { languageHeader } from '@/app/i18n/preferred'
import { market } from '@/shop/market'

/** False in the console, which edits the original texts and prices. */
export const isShopping = ref(true)

/** The headers that select translations and prices. */
export const shopperHeaders = computed((): Record<string, string> => {
  if (!isShopping.value) return {}
  const { countryCode, currencyCode } = market.value
  return { ...languageHeader, ...(countryCode && { 'Prost-Country': countryCode }), ...(currencyCode && { 'Prost-Currency': currencyCode }) }
})
