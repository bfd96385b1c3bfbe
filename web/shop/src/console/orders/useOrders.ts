import { useTimeoutFn } from '@vueuse/core'
import { computed, shallowRef, toValue, watch } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { useSession } from '@/account/useSession'
import { useShop } from '@/shop/useShop'
import { PackingSlipQuery } from '../afterSale/documents'
import type { PackingSlipFields } from '../afterSale/documents'
import { awaitsCreditNote } from '../afterSale/progress'
import { isInProgress } from '../labels/labels'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useList } from '../parts/lists/useList'
import { OrderQuery, OrderQueuesQuery, OrdersQuery, StuckQuery } from './documents'
import type { RefundPaymentMutation } from '../payments/documents'
import type { PaymentFields } from './documents'
import { hasBalance, isAtRest, isDecided, shownStatus } from './outcomes'

export type ConsoleOrder = NonNullable<ResultOf<typeof OrderQuery>['order']>
export type HistoryEntry = NonNullable<ResultOf<typeof OrderQuery>['orderHistory']>[number]
export type SlipOrder = ResultOf<typeof PackingSlipFields>
export type ConsoleItem = ConsoleOrder['items'][number]
export type ConsoleParcel = ConsoleOrder['fulfillments'][number]
export type ConsolePayment = ResultOf<typeof PaymentFields>
export type ConsoleRefund = ConsolePayment['refunds'][number]
/** `DISCARD` abandons the refund of a bank transfer that is due, which needs no warning about a provider. */
export type Resolution = 'RESEND' | 'ABANDON' | 'DISCARD'
export type RefundInput = Omit<VariablesOf<typeof RefundPaymentMutation>['input'], 'idempotencyKey'>
export type ConsoleSaga = NonNullable<ResultOf<typeof OrderQuery>['saga']>
export type SagaEvent = NonNullable<ConsoleSaga['events']>[number]

const LIST_EVERY_MS = 10_000
const QUEUES_EVERY_MS = 30_000
const MOVING_EVERY_MS = 2_000
const RESTING_EVERY_MS = 20_000
/** How long an order is polled quickly after a change. Nothing in it shows that an invoice is about to be issued. */
const AFTER_CHANGE_MS = 15_000

/** A page of orders, newest first. */
export function useOrders(variables: MaybeRefOrGetter<VariablesOf<typeof OrdersQuery>>) {
  return useList(usePolledQuery({ query: OrdersQuery, variables }, LIST_EVERY_MS, 'payments'), (data) => data.orders)
}

/** The number of orders in each work queue, such as `7` or `100+`, by list. An empty queue has none. */
export function useQueueCounts() {
  const { shop } = useShop()
  const variables = computed(() => ({ test: shop.value.live ? false : null }))
  const { data, refresh } = usePolledQuery({ query: OrderQueuesQuery, variables }, QUEUES_EVERY_MS)
  function countOf(list: string) {
    const queue = data.value?.[list as keyof ResultOf<typeof OrderQueuesQuery>]
    return queue?.edges.length ? `${queue.edges.length}${queue.pageInfo.hasNextPage ? '+' : ''}` : undefined
  }
  return { countOf, refresh }
}

/** A page of stuck sagas, oldest first. */
export function useStuckSagas(variables: () => VariablesOf<typeof StuckQuery>) {
  return useList(usePolledQuery({ query: StuckQuery, variables }, LIST_EVERY_MS), (data) => data.sagas)
}

/**
 * An order with its saga. It is polled quickly while the saga, a payment, a refund, a label or a delivery is pending,
 * and shown without its payments while they are unavailable.
 */
export function useOrder(id: MaybeRefOrGetter<string>, { withEvents = false } = {}) {
  const { can } = useSession()
  const variables = computed(() => ({ id: toValue(id), withEvents, withSaga: can('SYSTEM_READ') }))
  const everyMs = shallowRef(MOVING_EVERY_MS)
  const { data, error, fetching, refresh } = usePolledQuery(
    { query: OrderQuery, variables },
    everyMs,
    'payments',
  )
  const order = computed(() => data.value?.order)
  const afterChange = useTimeoutFn(() => undefined, AFTER_CHANGE_MS, { immediate: false })
  const isSettled = computed(() => {
    if (afterChange.isPending.value || order.value?.labels?.some(isInProgress)) return false
    // Staff may take days to send the refund of a bank transfer.
    const isDue = order.value?.payments?.some(({ refundDue }) => refundDue) ?? false
    const areDecided = (refunds: readonly { status: string }[]) => isDue || refunds.every(isDecided)
    if (order.value && (!areDecided(order.value.refunds) || awaitsCreditNote(order.value))) return false
    // The shopper may take days.
    if (order.value?.awaitingPayment) return order.value.payments?.every(({ status }) => status !== 'AUTHORIZED') ?? false
    const isCapturing = order.value?.payments?.some(({ hold }) => hold?.capturing)
    const isOwed = order.value && !isCapturing && (hasBalance(order.value) || order.value.amountHeld)
    const deliveries = data.value?.saga?.events?.flatMap((event) => event.deliveries) ?? []
    return (
      isAtRest(order.value?.status ?? '') &&
      (order.value?.payments?.every((payment) => (isOwed || payment.processing || isDecided(payment)) && areDecided(payment.refunds)) ?? false) &&
      deliveries.every((delivery) => delivery.handledAt !== null)
    )
  })
  watch(isSettled, (settled) => (everyMs.value = settled ? RESTING_EVERY_MS : MOVING_EVERY_MS), { immediate: true })
  return {
    order,
    history: computed(() => data.value?.orderHistory ?? []),
    saga: computed(() => data.value?.saga),
    events: computed(() => data.value?.saga?.events ?? []),
    acts: computed(() => data.value?.saga?.acts ?? []),
    /** The status to show. A stuck saga takes precedence over the order's own status. */
    status: computed(() => (data.value?.saga?.status === 'STUCK' ? 'STUCK' : order.value ? shownStatus(order.value) : '')),
    error,
    fetching,
    retry: refresh,
    /** Reloads the order after staff have changed it, and follows what happens in the background. */
    changed() {
      afterChange.start()
      void refresh()
    },
  }
}

/** The current data for a packing slip. It is not polled, so that it matches the printout. */
export function usePackingSlip(id: () => string) {
  const { data, ...query } = useFreshQuery({ query: PackingSlipQuery, variables: () => ({ id: id() }), requestPolicy: 'network-only' })
  return { ...query, order: computed(() => data.value?.order) }
}
