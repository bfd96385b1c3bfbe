import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { Ref } from 'vue'
import { graphql } from '@/graphql/tada'
import type { ResultOf } from '@/graphql/tada'
import { market } from '@/shop/market'
import { useShop } from '@/shop/useShop'
import { usePriceTerms } from './usePriceTerms'
import type { Product } from './useProduct'

const OffersQuery = graphql(`
  query Offers($groupId: ID!, $countryCode: String) {
    productOffers(groupId: $groupId, countryCode: $countryCode) {
      productId
      backorderDate
      shipping { countryCode minDays maxDays price { ...MoneyFields } freeFrom { ...MoneyFields } }
      priceWithAddedTax { ...MoneyFields }
    }
  }
`)

export type Offer = NonNullable<ResultOf<typeof OffersQuery>['productOffers']>[number]

/** The prices with tax and the backorder dates that the product feed states, and shipping. Requested only if a variant may have one. */
export function useOffers(product: Readonly<Ref<Product | undefined>>) {
  const terms = usePriceTerms(() => product.value?.variants[0]?.price.currencyCode ?? '')
  const { shop } = useShop()
  const mayAddTax = computed(() => shop.value.sameNetPrices || terms.value?.tax === 'withoutTax' || terms.value?.tax === 'taxVaries')
  const { data } = useQuery({
    query: OffersQuery,
    // A shop with one set of prices has no markets, but a link in its feed can still name a country.
    variables: computed(() => ({ groupId: product.value?.id ?? '', countryCode: market.value.countryCode ?? document.documentElement.dataset.country })),
    pause: computed(() => !product.value?.variants.some((variant) => mayAddTax.value || (terms.value && variant.requiresShipping) || variant.availability === 'BACKORDER')),
    requestPolicy: 'cache-and-network',
  })
  return computed(() => data.value?.productOffers ?? [])
}
