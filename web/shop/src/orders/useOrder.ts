import { useQuery, useSubscription } from '@urql/vue'
import { refDebounced, useDocumentVisibility, useTimeoutFn, useWindowFocus, whenever } from '@vueuse/core'
import { computed, inject, ref, toValue, watch } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import { useCart } from '@/cart/useCart'
import { isManual } from '@/checkout/payment/paymentMethods'
import { liveKey } from '@/graphql/live'
import { useAction } from '@/graphql/useAction'
import { usePolling } from '@/graphql/usePolling'
import type { ResultOf } from '@/graphql/tada'
import { trackedParcels } from './afterSale'
import { CancelOrderMutation, OrderQuery, OrderStatusSubscription } from './documents'
import { isBackInCart, isMoving, isCompensated } from './progress'
import { usePaymentReturn } from './usePaymentReturn'

export type Order = NonNullable<ResultOf<typeof OrderQuery>['order']>

/** The poll interval without a subscription, or while a payment or refund may be pending. */
const POLL_MS = 2_500

/** The poll interval while a parcel is on its way. */
const PARCEL_POLL_MS = 15_000

/** Shorter interruptions are not shown. */
const LOST_NOTICE_DELAY_MS = 1_000

/** How long after a confirmation or a refund its invoice or credit note is expected. */
const INVOICE_DELAY_MS = 4_000

/**
 * A refund by line is known to the order before it reaches the payment. Staff refund transfers and cash by hand, which takes
 * too long to watch.
 */
function mayHavePendingRefund({ payments, refunds }: Order) {
  if (payments === null) return true
  const online = payments.filter(({ method }) => !isManual(method))
  const all = [...online.flatMap((payment) => payment.refunds), ...refunds.filter(({ byItem }) => byItem && online.length === payments.length)]
  return all.some(({ status }) => status === 'PENDING')
}

const isInTransit = (order: Order | null) => order !== null && order.status !== 'DELIVERED' && trackedParcels(order).length > 0

/**
 * A live order. It is subscribed to while it changes, and polled while the socket is down. Each reconnect starts with
 * the current state. The last result stays if a request fails.
 */
export function useOrder(id: MaybeRefOrGetter<string>) {
  const { cart, fetching: isCartLoading, refresh: refreshCart } = useCart()
  const live = inject(liveKey)
  const variables = computed(() => ({ id: toValue(id) }))
  const query = useQuery({
    query: OrderQuery,
    variables,
    requestPolicy: 'cache-and-network',
  })
  const { data, error, fetching, executeQuery } = query
  const order = computed<Order | null>((last) => {
    const loaded = data.value?.order
    if (loaded || !error.value) return loaded ?? null
    return last?.id === toValue(id) ? last : null
  })
  const isUnderWay = computed(() => order.value !== null && isMoving(order.value.status))
  const read = () => executeQuery({ requestPolicy: 'network-only' })

  useSubscription({ query: OrderStatusSubscription, variables, pause: computed(() => !isUnderWay.value) })

  const isOutOfTouch = computed(() => isUnderWay.value && live?.state.value !== 'connected')
  const isLost = computed(() => isUnderWay.value && live?.state.value === 'lost')
  const isLostForLong = refDebounced(isLost, LOST_NOTICE_DELAY_MS)
  const mayBeRefunding = computed(() => order.value !== null && mayHavePendingRefund(order.value))
  const paymentReturn = usePaymentReturn(order)
  const isUrgent = computed(() => isOutOfTouch.value || mayBeRefunding.value || paymentReturn.isUnconfirmed.value)
  const visibility = useDocumentVisibility()
  const polling = usePolling(query, () => (isUrgent.value ? POLL_MS : PARCEL_POLL_MS), { immediate: false })
  watch(
    () => isUrgent.value || (isInTransit(order.value) && visibility.value === 'visible'),
    (isNeeded) => (isNeeded ? polling.resume() : polling.pause()),
    { immediate: true },
  )
  const { start: readLater } = useTimeoutFn(() => void read(), INVOICE_DELAY_MS, { immediate: false })
  watch(
    () => isUnderWay.value || mayBeRefunding.value,
    (isBusy) => isBusy || readLater(),
  )
  // A quick checkout is confirmed before its page first reads it.
  whenever(() => order.value?.status === 'CONFIRMED' && order.value.invoices.length === 0, () => readLater(), { immediate: true })

  // Once the order settles, its cart is ordered or reopened, and the subscription lacks the last events.
  const isSettled = ref(false)
  watch(
    () => order.value?.status,
    async (status, before) => {
      if (!status || isMoving(status)) return
      isSettled.value = false
      // A confirmed order can take the cart away, but cannot bring one back.
      const mayChangeCart = cart.value || isCartLoading.value || isCompensated(status)
      await Promise.all([mayChangeCart && refreshCart(), before && read()])
      isSettled.value = true
    },
    { immediate: true },
  )
  // The items of an unpaid order have left the cart too.
  watch(
    () => order.value?.awaitingPayment,
    (isAwaited) => void (isAwaited && refreshCart()),
  )
  const isInCart = computed(() => {
    if (!order.value || !isCompensated(order.value.status)) return false
    return isSettled.value ? isBackInCart(order.value, cart.value) : null
  })

  // The subscription does not report later changes, such as shipping.
  watch(useWindowFocus(), (focused) => focused && order.value && read())

  const cancellation = useAction(CancelOrderMutation)

  return {
    order,
    /** Whether the order's items are back in the cart; null until that is known. */
    isInCart,
    error,
    fetching,
    read,
    /** Whether the page may be missing updates. */
    isCutOff: computed(() => isLost.value && isLostForLong.value),
    cancellation,
    ...paymentReturn,
  }
}
