import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { Ref } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useShop } from '@/shop/useShop'
import { isZero } from '@/ui/money'
import type { Money } from '@/ui/useFormat'
import { PaymentOptionsQuery } from '../documents'
import type { CheckoutOptions } from '../useCheckoutOptions'
import { obstacleTo, offeredMethods } from './paymentMethods'
import type { Purchase } from './paymentMethods'

/** How the shop can be paid. `offered` is undefined until there is a result. */
function offersIn(result: () => Partial<ResultOf<typeof PaymentOptionsQuery>> | undefined) {
  const { shop } = useShop()
  const options = computed(() => result()?.paymentOptions)
  const pageOf = (method: string) => options.value?.pages.find(({ paymentMethod }) => paymentMethod === method)
  const offered = computed(() => {
    // Orders are accepted while the payments service is down, and wait for it.
    const assumed = { pages: [{ paymentMethod: 'hosted' }], bankTransfer: shop.value.bankTransfer.enabled, testCards: shop.value.demo }
    return result() && offeredMethods(options.value ?? assumed, shop.value.demo)
  })
  return { options, offered, pageOf }
}

/** How the shop can be paid in a currency. */
export function usePaymentOptions(currencyCode: Readonly<Ref<string>>) {
  const { data, error } = useQuery({ query: PaymentOptionsQuery, variables: computed(() => ({ currencyCode: currencyCode.value })), requestPolicy: 'network-only' })
  return offersIn(() => data.value ?? (error.value && {}))
}

/** The payment methods for a purchase, of which gift cards leave `left` to pay; undefined until they are known. */
export function usePaymentMethods({ loaded }: CheckoutOptions, purchase: Ref<Purchase | undefined>, left: Ref<Money | undefined>) {
  const { options, offered, pageOf } = offersIn(() => loaded.value)
  const cashLimits = computed(() => {
    const cash = loaded.value?.shop?.cashOnDelivery
    return { countryCodes: cash?.countryCodes ?? [], maxTotal: cash?.maxTotalIn ?? cash?.maxTotal ?? null }
  })

  const candidates = computed<string[] | undefined>(() => {
    if (purchase.value && isZero(purchase.value.total.amount)) return ['none']
    return left.value && isZero(left.value.amount) ? ['gift_card'] : offered.value
  })
  const obstacleOf = (method: string) => purchase.value && obstacleTo(method, purchase.value, cashLimits.value)
  const methods = computed(() => candidates.value?.filter((method) => !obstacleOf(method)))
  // Paying on delivery or at pickup needs no explanation if nothing is handed over.
  const isExplained = (method: string) => purchase.value?.handover && obstacleOf(method)
  const unavailable = computed(() => candidates.value?.filter(isExplained).map((method) => ({ method, obstacle: obstacleOf(method) })) ?? [])
  return { methods, unavailable, options, pageOf, cashLimits }
}
