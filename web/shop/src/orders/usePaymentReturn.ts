import { useIntervalFn, useTimeout } from '@vueuse/core'
import { computed, watch } from 'vue'
import type { Ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '@/graphql/useAction'
import { CheckPaymentMutation } from './documents'
import { hasBalanceDue, isForward } from './progress'
import type { OrderProgress } from './progress'

const CHECK_MS = 3_000
/** After this long without a result, the shopper gets the pay buttons again. */
const CHECK_TIMEOUT_MS = 20_000

type Payable = Pick<OrderProgress, 'id' | 'status' | 'balanceDue' | 'paymentProcessing'>

/** Asks for the result when the shopper is back from paying an order or its balance. `token` is the order link's. */
export function usePaymentReturn(order: Readonly<Ref<Payable | null | undefined>>, token?: Ref<string>) {
  const route = useRoute()
  const router = useRouter()
  const returned = computed(() => (route.query.payment === 'returned' && order.value) || null)
  const isUnconfirmed = computed(() => {
    const paid = returned.value
    return paid !== null && !paid.paymentProcessing && (isForward(paid.status) || hasBalanceDue(paid))
  })
  const isLate = useTimeout(CHECK_TIMEOUT_MS)
  const isChecking = computed(() => isUnconfirmed.value && !isLate.value)

  const { run } = useAction(CheckPaymentMutation)
  const check = () => void (isChecking.value && order.value && run({ orderId: order.value.id, token: token?.value }))
  useIntervalFn(check, CHECK_MS)
  watch(isChecking, check, { immediate: true })

  // Otherwise a later balance would look as if it had just been paid.
  watch(
    () => returned.value !== null && !isUnconfirmed.value,
    (hasResult) => void (hasResult && router.replace({ query: {}, hash: route.hash })),
    { immediate: true },
  )
  return { isUnconfirmed, isChecking }
}
