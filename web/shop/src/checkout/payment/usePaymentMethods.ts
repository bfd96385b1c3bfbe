import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { Ref } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useShop } from '@/shop/useShop'
import { isZero } from '@/ui/money'
import type { Money } from '@/ui/useFormat'
import { PaymentOptionsQuery } from '../documents'
import { obstacleTo, offeredMethods } from './paymentMethods'
import type { Purchase } from './paymentMethods'

type Options = ResultOf<typeof PaymentOptionsQuery>['paymentOptions']

/** How the shop can be paid. `offered` is undefined until that is known. */
export function usePaymentOptions(currencyCode?: Readonly<Ref<string | undefined>>) {
  const { shop } = useShop()
  const variables = computed(() => ({ currencyCode: currencyCode?.value }))
  const { data, error, executeQuery } = useQuery({ query: PaymentOptionsQuery, variables, requestPolicy: 'network-only' })
  const options = computed<Options | undefined>((last) => (data.value || error.value ? data.value?.paymentOptions : last))
  const pageOf = (method: string) => options.value?.pages.find(({ paymentMethod }) => paymentMethod === method)
  const offered = computed<string[] | undefined>((last) => {
    if (!data.value && !error.value) return last
    // Orders are accepted while the payments service is down, and wait for it.
    const assumed = { pages: [{ paymentMethod: 'hosted' }], bankTransfer: shop.value.bankTransfer.enabled, testCards: shop.value.demo }
    return offeredMethods(options.value ?? assumed, shop.value.demo)
  })
  const cashLimits = computed(() => {
    const cash = data.value?.shop?.cashOnDelivery
    return { countryCodes: cash?.countryCodes ?? [], maxTotal: cash?.maxTotalIn ?? cash?.maxTotal ?? null }
  })
  return { options, offered, pageOf, cashLimits, refresh: () => executeQuery({ requestPolicy: 'network-only' }) }
}

/** The payment methods for a purchase, of which gift cards leave `left` to pay; undefined until they are known. */
export function usePaymentMethods(purchase: Ref<Purchase | undefined>, left: Ref<Money | undefined>) {
  const { shop } = useShop()
  const currencyCode = computed<string>((last) => purchase.value?.total.currencyCode ?? last ?? shop.value.currency)
  const { options, offered, pageOf, cashLimits, refresh } = usePaymentOptions(currencyCode)

  const candidates = computed<string[] | undefined>(() => {
    if (purchase.value && isZero(purchase.value.total.amount)) return ['none']
    return left.value && isZero(left.value.amount) ? ['gift_card'] : offered.value
  })
  const obstacleOf = (method: string) => purchase.value && obstacleTo(method, purchase.value, cashLimits.value)
  const methods = computed(() => candidates.value?.filter((method) => !obstacleOf(method)))
  // Paying on delivery or at pickup needs no explanation if nothing is handed over.
  const isExplained = (method: string) => purchase.value?.handover && obstacleOf(method)
  const unavailable = computed(() => candidates.value?.filter(isExplained).map((method) => ({ method, obstacle: obstacleOf(method) })) ?? [])
  return { methods, unavailable, options, pageOf, cashLimits, refresh }
}
