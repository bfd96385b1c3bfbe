import { useQuery } from '@urql/vue'
import { refDebounced } from '@vueuse/core'
import { computed, reactive } from 'vue'
import type { Ref } from 'vue'
import { useSession } from '@/account/useSession'
import { PaymentOptionsQuery } from '@/checkout/documents'
import type { VariablesOf } from '@/graphql/tada'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { useList } from '../parts/lists/useList'
import { DraftMarketsQuery, DraftPreviewQuery, DraftProductsQuery, DraftQuery } from './documents'
import type { Draft } from './draftForm'

type Terms = VariablesOf<typeof DraftPreviewQuery>['input']

const PREVIEW_DELAY_MS = 300

export function useDraft(id: () => string) {
  const { data, ...query } = useFreshQuery({ query: DraftQuery, variables: () => ({ id: id() }), requestPolicy: 'network-only' })
  return { ...query, draft: computed(() => data.value?.draftOrder) }
}

export function useProductSearch(text: Ref<string>) {
  const { can } = useSession()
  const variables = () => ({ q: text.value, includeUnlisted: can('CATALOGUE_READ') })
  const query = useFreshQuery({ query: DraftProductsQuery, variables, pause: () => !text.value, requestPolicy: 'network-only' })
  return useList(query, (data) => data.products.edges.map(({ node }) => node))
}

/** The methods that can pay a draft. A payment page is assumed until known, because the server checks it too. */
export function usePaymentMethods(draft: () => Draft) {
  const variables = computed(() => ({ currencyCode: draft().total.currencyCode }))
  const { data } = useQuery({ query: PaymentOptionsQuery, variables, requestPolicy: 'cache-and-network' })
  return computed(() => {
    const options = data.value?.paymentOptions
    const { email, prices: { requiresShipping, shippingMethod } } = draft()
    const pages = email === '' ? [] : (options?.pages ?? [{ paymentMethod: 'hosted', name: null }])
    const manual = {
      bank_transfer: true,
      cash_on_delivery: options?.cashOnDelivery && requiresShipping && !shippingMethod?.pickup,
      pay_at_pickup: options?.payAtPickup && shippingMethod?.pickup,
      paid: true,
    }
    return [
      ...pages.map(({ paymentMethod, name }) => ({ value: paymentMethod, kind: 'hosted', name })),
      ...Object.entries(manual).flatMap(([value, isOffered]) => (isOffered ? [{ value, kind: value, name: null }] : [])),
    ]
  })
}

/** The currencies that the price lists give a country, its default first. */
export function useMarketCurrencies(country: () => string) {
  const { data } = useQuery({ query: DraftMarketsQuery, requestPolicy: 'cache-and-network' })
  return computed(() => (data.value?.markets?.find(({ countryCode }) => countryCode === country()) ?? data.value?.markets?.[0])?.currencyCodes ?? [])
}

/** Prices the terms after each pause in typing. */
export function usePreview(terms: Readonly<Ref<Terms | null>>) {
  const settled = refDebounced(terms, PREVIEW_DELAY_MS)
  const { data, error, fetching, executeQuery } = useQuery({
    query: DraftPreviewQuery,
    variables: computed(() => ({ input: settled.value as Terms })),
    pause: computed(() => !settled.value),
    requestPolicy: 'network-only',
  })
  const preview = computed(() => (terms.value ? data.value?.draftOrderPreview : undefined))
  const prices = computed(() => preview.value?.prices)
  const isBusy = computed(() => fetching.value || JSON.stringify(terms.value) !== JSON.stringify(settled.value))
  return reactive({
    prices,
    isBusy,
    fault: error,
    errors: computed(() => (isBusy.value ? [] : (preview.value?.userErrors ?? []))),
    /** They stay after an error, which another method may resolve. */
    methods: computed<NonNullable<typeof prices.value>['shippingMethods']>((last) => prices.value?.shippingMethods ?? last ?? []),
    refresh: () => void (settled.value && executeQuery()),
  })
}

export type Preview = ReturnType<typeof usePreview>
