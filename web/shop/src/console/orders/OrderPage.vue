<script setup lang="ts">
import { usePreferredReducedMotion } from '@vueuse/core'
import { computed, nextTick, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePageTitle } from '@/app/usePageTitle'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import FailedRefundNotice from '../afterSale/FailedRefundNotice.vue'
import OrderInvoices from '../afterSale/OrderInvoices.vue'
import OrderParcels from '../afterSale/OrderParcels.vue'
import OrderRefunds from '../afterSale/OrderRefunds.vue'
import PageHead from '../parts/PageHead.vue'
import SectionHead from '../parts/SectionHead.vue'
import { useFilters } from '../parts/useFilters'
import { useTimes } from '../parts/useTimes'
import OrderReturns from '../returns/OrderReturns.vue'
import EventDetail from './EventDetail.vue'
import EventList from './EventList.vue'
import MarkPaid from './MarkPaid.vue'
import OrderActions from './OrderActions.vue'
import OrderFacts from './OrderFacts.vue'
import OrderItems from './OrderItems.vue'
import OrderPayments from './OrderPayments.vue'
import OrderStatusTag from './OrderStatusTag.vue'
import PaymentFlags from './PaymentFlags.vue'
import PaymentNotice from './PaymentNotice.vue'
import SagaGantt from './SagaGantt.vue'
import TestTag from './TestTag.vue'
import { isShippable, shownFulfillment } from './outcomes'
import { useOrder } from './useOrders'

const props = defineProps<{ id: string }>()
const { can } = useSession()
const { t } = useI18n()
const { duration } = useTimes()
const { filters, retype } = useFilters('event')
const { order, saga, events, acts, status, error, fetching, retry, changed } = useOrder(() => props.id)

const title = computed(() => t('consoleOrders.title', { id: order.value?.number ?? '' }))
usePageTitle(() => title.value)

const selected = computed(() => events.value.find((event) => event.eventId === filters.value.event))
const detail = useTemplateRef('detail')
const motion = usePreferredReducedMotion()

/** The element that had the focus before an event was opened. */
let opener: Element | null = null

/** Opens an event, or closes it again. */
async function select(event: string) {
  if (event === filters.value.event) return close()
  if (!detail.value?.contains(document.activeElement)) opener = document.activeElement
  await retype({ event })
  await nextTick()
  showDetail()
}

/** Scrolls the details into view, which a phone needs, and focuses them. */
function showDetail() {
  detail.value?.scrollIntoView({ block: 'nearest', behavior: motion.value === 'reduce' ? 'instant' : 'smooth' })
  detail.value?.querySelector('section')?.focus({ preventScroll: true })
}

async function close() {
  await retype({ event: '' })
  await nextTick()
  if (opener instanceof HTMLElement) opener.focus({ preventScroll: true })
}

/** The time from the first event to the last handled delivery. */
const took = computed(() => {
  const times = events.value.flatMap((event) => [
    Date.parse(event.recordedAt),
    ...event.deliveries.flatMap(({ handledAt }) => (handledAt ? [Date.parse(handledAt)] : [])),
  ])
  return times.length > 1 ? Math.max(...times) - Math.min(...times) : null
})
</script>

<template>
  <PageHead :title="title" :up="{ to: { name: 'console-orders' }, text: $t('console.orders') }">
    <template #beside>
      <OrderStatusTag v-if="status" :status="status" :pickup="order?.shippingMethod?.pickup" />
      <TestTag v-if="order?.test" />
      <span v-if="order && shownFulfillment(order)" class="font-medium text-muted">
        {{ $t(`consoleAfterSale.fulfillment.${order.fulfillmentStatus}`) }}
      </span>
    </template>
    <UButton
      v-if="order && isShippable(order)"
      :to="{ name: 'console-packing-slip', params: { id } }"
      color="neutral"
      variant="ghost"
      icon="i-lucide-printer"
    >
      {{ $t('consoleOrders.slip.title') }}
    </UButton>
    <MarkPaid v-if="order && can('ORDERS_WRITE')" :order="order" @tried="changed" />
    <OrderActions v-if="order" :order="order" :saga="saga ?? null" @opened="retry" @done="changed" />
  </PageHead>

  <FaultNotice v-if="error" :fault="error" @retry="retry" />
  <div v-else-if="fetching && !order" aria-hidden="true" class="space-y-6">
    <USkeleton class="h-72 w-full" />
    <USkeleton class="h-40 w-full" />
  </div>
  <p v-else-if="!order" class="max-w-prose border-t border-default py-10 text-muted">{{ $t('consoleOrders.unknown') }}</p>

  <div v-else :key="order.id" class="space-y-10">
    <PaymentFlags :order="order" />
    <PaymentNotice :order="order" />
    <FailedRefundNotice :items="order.items" />
    <div class="grid gap-x-12 gap-y-10 lg:grid-cols-[minmax(0,1fr)_20rem]">
      <div class="min-w-0 space-y-10">
        <OrderItems :order="order" @tried="changed" />
        <OrderReturns :order="order" @tried="changed" />
        <OrderParcels :order="order" @tried="changed" />
        <OrderRefunds :order="order" />
        <OrderPayments :payments="order.payments" @tried="changed" />
        <OrderInvoices :order="order" @tried="changed" />
      </div>
      <OrderFacts :order="order" :saga="saga ?? null" :acts="acts" @tried="retry" />
    </div>

    <section v-if="can('SYSTEM_READ')">
      <SectionHead :title="$t('consoleOrders.gantt.title')">
        <p v-if="took !== null" class="text-sm text-muted">
          {{ $t('consoleOrders.gantt.summary', { n: events.length, time: duration(took) }) }}
        </p>
      </SectionHead>
      <template v-if="events.length > 0">
        <SagaGantt :events="events" :selected="selected?.eventId ?? null" @select="select" />
        <p class="mt-2 text-xs text-muted">{{ $t('consoleOrders.gantt.legend') }}</p>
      </template>
      <p v-else class="border-t border-default py-8 text-sm text-muted">{{ $t('consoleOrders.event.none') }}</p>
      <div ref="detail" class="scroll-my-4">
        <EventDetail
          v-if="selected"
          class="mt-6"
          :event="selected"
          :events="events"
          @select="select"
          @close="close"
        />
      </div>
    </section>

    <details v-if="events.length > 0" class="group">
      <summary class="cursor-pointer rounded font-semibold text-highlighted">
        {{ $t('consoleOrders.event.list') }} <span class="figures ml-1 font-normal text-muted">{{ events.length }}</span>
      </summary>
      <EventList class="mt-3" :events="events" :selected="selected?.eventId ?? null" @select="select" />
    </details>
  </div>
</template>
