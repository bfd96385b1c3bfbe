import { useIntervalFn, useTimeout } from '@vueuse/core'
import { computed, ref, watch } from 'vue'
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
  const isAsking = computed(() => isUnconfirmed.value && !isLate.value)
  // The first response can still be about the shopper's previous attempt.
  const refusals = ref(0)
  const mustApprove = computed(() => refusals.value > 1)
  const isChecking = computed(() => isAsking.value && !mustApprove.value)
  /** The key of the text that explains why the order is still unpaid. */
  const returnText = computed(() => (isUnconfirmed.value ? `orders.hosted.${mustApprove.value ? 'approveAgain' : 'unconfirmed'}` : undefined))

  const { run } = useAction(CheckPaymentMutation)
  async function check() {
    const result = isAsking.value && order.value && (await run({ orderId: order.value.id, token: token?.value }))
    if (result) refusals.value = result.approveAgain ? refusals.value + 1 : 0
  }
  useIntervalFn(() => void check(), CHECK_MS)
  watch(isAsking, check, { immediate: true })

  // Otherwise a later balance would look as if it had just been paid.
  watch(
    () => returned.value !== null && !isUnconfirmed.value,
    (hasResult) => void (hasResult && router.replace({ query: {}, hash: route.hash })),
    { immediate: true },
  )
  return { isUnconfirmed, isChecking, returnText }
}
