import { useQuery } from '@urql/vue'
import { useEventListener, useTimeoutFn } from '@vueuse/core'
import { computed, ref, watch } from 'vue'
import type { Ref } from 'vue'
import { paymentIntent, takeIntent } from '@/checkout/payment/paymentIntent'
import { usePolling } from '@/graphql/usePolling'
import { PaymentUrlQuery } from './documents'

const FAST_POLL_MS = 500
const SLOW_POLL_MS = 5_000
/** After this long the shopper gets the ordinary page, with its buttons. */
const REDIRECT_TIMEOUT_MS = 20_000

/** The way to an unpaid order's payment page. */
export function useHostedPayment(id: string, isAwaited: Ref<boolean>) {
  const isRedirecting = ref(takeIntent(id))
  useTimeoutFn(() => (isRedirecting.value = false), REDIRECT_TIMEOUT_MS)

  // The payments service creates the page after the order has changed, so the subscription does not deliver its URL.
  const query = useQuery({ query: PaymentUrlQuery, variables: { id }, requestPolicy: 'network-only' })
  const url = computed(() => (isAwaited.value && query.data.value?.order?.paymentUrl) || null)
  const polling = usePolling(query, () => (isRedirecting.value ? FAST_POLL_MS : SLOW_POLL_MS))
  watch(url, (known) => (known ? polling.pause() : polling.resume()))

  const open = () => void (url.value && location.assign(url.value))
  const leaving = watch(url, (known) => {
    if (!known || !isRedirecting.value) return
    leaving.stop()
    open()
  })
  // The cart drawer may ask while this page is open.
  watch(paymentIntent, (orderId) => void (orderId === id && takeIntent(id) && open()))
  // Back may restore the page as it was when the browser left it.
  useEventListener('pageshow', ({ persisted }) => void (persisted && (isRedirecting.value = false)))

  return { isRedirecting, url, isLoading: computed(() => !query.data.value && !query.error.value), open }
}
