import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { browserLanguages } from '@/app/i18n/preferred'
import { graphql } from '@/graphql/tada'
import { market } from '@/shop/market'
import { useShop } from '@/shop/useShop'
import { shoppersTermsOf } from './priceTerms'

// The checkout's query for the zones would add all its documents to the first visit.
const PriceTermsQuery = graphql(`
  query PriceTerms {
    destinations(converted: true) {
      countryCode
      shipping { ...MoneyFields }
      chargesTax
      hasSurcharges
      taxIncluded
    }
  }
`)

/** Whether prices in a currency include tax and shipping; undefined until the shipping zones are loaded. */
export function usePriceTerms(currencyCode: () => string) {
  const { data } = useQuery({ query: PriceTermsQuery })
  const { shop } = useShop()
  const likely = () => [/-([A-Z]{2})\b/.exec(browserLanguages[0] ?? '')?.[1], shop.value.seller.countryCode]
  return computed(() => data.value && shoppersTermsOf(data.value.destinations, currencyCode(), market.value.countryCode, likely()))
}
