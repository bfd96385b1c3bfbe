import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { graphql } from '@/graphql/tada'
import { market } from '@/shop/market'
import { useTurn } from '@/ui/turns'
import { priceTermsOf } from './priceTerms'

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
  // Asked after the first images are painted, so that it does not delay them.
  const isDue = useTurn()
  const { data } = useQuery({ query: PriceTermsQuery, pause: computed(() => !isDue.value) })
  return computed(() => {
    const own = data.value?.destinations.filter(({ countryCode }) => countryCode && countryCode === market.value.countryCode)
    return data.value && priceTermsOf(own?.length ? own : data.value.destinations, currencyCode())
  })
}
