import { computed } from 'vue'
import type { RouteLocationRaw } from 'vue-router'
import { useShop } from '@/shop/useShop'
import { useSession } from '@/account/useSession'
import { MAX_REFUNDS_DUE, useRefundsDue } from '../orders/useRefundsDue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useProblems } from '../status/useStatus'
import { OrderTasksQuery, PaymentTasksQuery, ReviewTasksQuery } from './taskDocuments'

const EVERY_MS = 15_000
/** The server returns only this many, oldest first. */
const MAX_TO_REVIEW = 20
/** The task for a payment to review, by its status. Any other has a dispute. */
const PAYMENT_TASKS: Record<string, string> = { PENDING: 'accept', FAILED: 'lostHolds' }

export interface Task {
  name: string
  /** Undefined until it is known. */
  count: number | undefined
  /** Whether there are more than were counted. */
  hasMore?: boolean
  hasFailed: boolean
  to: RouteLocationRaw
}

const ordersIn = (query: Record<string, string>) => ({ name: 'console-orders', query })

/** The staff's open work. Shipping problems, returns, reviews and an unconfirmed retention period are listed if there are any. Refunds and withdrawals are listed only if the shop can have any, or has some. */
export function useTasks() {
  const { shop } = useShop()
  const { can } = useSession()
  const orders = usePolledQuery({ query: OrderTasksQuery, variables: computed(() => ({ test: shop.value.live ? false : null })) }, EVERY_MS)
  const refunds = useRefundsDue()
  const hidesReviews = computed(() => !shop.value.reviews.enabled || !can('CATALOGUE_READ'))
  const productReviews = usePolledQuery({ query: ReviewTasksQuery, variables: {}, pause: hidesReviews }, EVERY_MS)
  const review = usePolledQuery({ query: PaymentTasksQuery, variables: {} }, EVERY_MS)
  const { problems: shopProblems } = useProblems()

  /** Each task opens the order that has waited longest. */
  const paymentTasks = computed(() => {
    const all = review.data.value?.paymentsToReview ?? []
    return ['accept', 'lostHolds', 'disputes'].flatMap((name) => {
      const own = all.filter(({ status }) => (PAYMENT_TASKS[status] ?? 'disputes') === name)
      return own[0] ? [{ name, count: own.length, hasMore: all.length === MAX_TO_REVIEW, hasFailed: false, to: `/console/orders/${own[0].orderId}` }] : []
    })
  })

  return computed((): Task[] => {
    const [counts, problems] = [orders.data.value, orders.data.value?.shippingProblems]
    const hasFailed = orders.error.value !== undefined
    const refundCount = refunds.payments.value?.length
    const pending = productReviews.data.value?.reviews
    const tasks = [
      {
        name: 'ship',
        count: counts?.toShip.edges.length,
        hasMore: counts?.toShip.pageInfo.hasNextPage,
        hasFailed,
        to: ordersIn({ view: 'TO_SHIP' }),
      },
      { name: 'shippingProblems', count: problems?.edges.length, hasMore: problems?.pageInfo.hasNextPage, hasFailed, to: ordersIn({ view: 'SHIPPING_PROBLEMS' }) },
      { name: 'awaiting', count: counts?.unpaid.edges.length, hasMore: counts?.unpaid.pageInfo.hasNextPage, hasFailed, to: ordersIn({ view: 'UNPAID' }) },
      {
        name: 'refunds',
        count: refundCount,
        hasMore: refundCount === MAX_REFUNDS_DUE,
        hasFailed: refunds.error.value !== undefined,
        to: ordersIn({ status: 'REFUND_DUE' }),
      },
      ...paymentTasks.value,
      { name: 'returns', count: counts?.openReturnCount, hasFailed, to: { name: 'console-returns' } },
      { name: 'reviews', count: pending?.edges.length, hasMore: pending?.pageInfo.hasNextPage, hasFailed: false, to: '/console/reviews' },
      { name: 'withdrawals', count: counts?.openWithdrawalCount, hasFailed, to: '/console/withdrawals' },
      { name: 'retention', count: shopProblems.value?.filter(({ kind }) => kind === 'retention_unconfirmed').length, hasFailed: false, to: '/console/settings/privacy' },
    ]
    const isOffered: Record<string, boolean> = { shippingProblems: false, returns: false, reviews: false, retention: false, refunds: shop.value.bankTransfer.enabled, withdrawals: shop.value.withdrawalForm }
    const isAllowed: Record<string, boolean> = { refunds: can('REFUNDS_READ'), retention: can('SETTINGS_WRITE') }
    return tasks.filter(({ name, count }) => (isAllowed[name] ?? true) && ((isOffered[name] ?? true) || count))
  })
}
