<script setup lang="ts">
import { usePreferredReducedMotion } from '@vueuse/core'
import { computed, nextTick, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePageTitle } from '@/app/usePageTitle'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import ActList from '../parts/audit/ActList.vue'
import CopyId from '../parts/values/CopyId.vue'
import DetailList from '../parts/layout/DetailList.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useTimes } from '../parts/time/useTimes'
import EventDetail from './EventDetail.vue'
import EventList from './EventList.vue'
import OrderActions from './OrderActions.vue'
import OrderStatusTag from './OrderStatusTag.vue'
import SagaGantt from './SagaGantt.vue'
import { useOrder } from './useOrders'

/** An order's ids, events and audit log. */
const props = defineProps<{ id: string }>()
const { can } = useSession()
const { t } = useI18n()
const { duration, full } = useTimes()
const { filters, retype } = useFilters('event')
const { order, saga, events, acts, status, error, fetching, retry, changed } = useOrder(() => props.id, {
  withEvents: true,
})

const orderName = computed(() => t('consoleOrders.title', { id: order.value?.number ?? '' }))
usePageTitle(() => `${t('consoleOrders.technical.title')} · ${orderName.value}`)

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
  <PageHead
    :title="$t('consoleOrders.technical.title')"
    :up="{ to: { name: 'console-order', params: { id } }, text: orderName }"
  >
    <template #beside>
      <OrderStatusTag v-if="status" :status="status" :pickup="order?.shippingMethod?.pickup" />
    </template>
    <OrderActions v-if="order && saga?.status === 'STUCK'" :order="order" :saga="saga" @done="changed" />
  </PageHead>

  <FaultNotice v-if="error" :fault="error" @retry="retry" />
  <div v-else-if="fetching && !order" aria-hidden="true" class="space-y-6">
    <USkeleton class="h-72 w-full" />
    <USkeleton class="h-40 w-full" />
  </div>
  <p v-else-if="!order" class="max-w-prose border-t border-default py-10 text-muted">
    {{ $t('consoleOrders.unknown') }}
  </p>

  <div v-else :key="order.id" class="space-y-10">
    <DetailList class="items-baseline wrap-anywhere">
      <dt>{{ $t('consoleOrders.order') }}</dt>
      <dd><CopyId :id="order.id" whole :label="$t('consoleOrders.order')" /></dd>
      <dt>{{ $t('consoleOrders.correlation') }}</dt>
      <dd><CopyId :id="order.correlationId" whole :label="$t('consoleOrders.correlation')" /></dd>
      <template v-if="saga">
        <dt>{{ $t('consoleOrders.saga') }}</dt>
        <dd><CopyId :id="saga.id" whole :label="$t('consoleOrders.saga')" /></dd>
      </template>
      <dt>{{ $t('consoleOrders.state') }}</dt>
      <dd>
        <code>{{ order.status }}</code>
      </dd>
      <template v-for="payment in order.payments" :key="payment.id">
        <dt>{{ $t('consoleOrders.payments.title') }}</dt>
        <dd>
          <CopyId :id="payment.id" whole :label="$t('consoleOrders.payments.title')" />
          {{ ' ' }}
          <code v-if="!order.paidToStaff">{{ payment.method }}</code>
        </dd>
      </template>
      <template v-if="order.failureCode">
        <dt>{{ $t('consoleOrders.why') }}</dt>
        <dd lang="en">
          <code>{{ order.failureCode }}</code>
          {{ order.failureReason }}
        </dd>
      </template>
      <template v-if="saga?.owed.length">
        <dt>{{ $t('consoleOrders.technical.compensation') }}</dt>
        <dd>
          {{ saga.owed.map((step) => $t(`consoleOrders.compensation.${step}`)).join(', ') }} ·
          {{ $t('consoleOrders.askedTimes', saga.asked) }}
        </dd>
      </template>
      <template v-if="saga?.expiresAt">
        <dt>{{ $t('consoleOrders.deadline') }}</dt>
        <dd>{{ full(saga.expiresAt) }}</dd>
      </template>
    </DetailList>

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
        <EventDetail v-if="selected" class="mt-6" :event="selected" :events="events" @select="select" @close="close" />
      </div>
    </section>

    <details v-if="events.length > 0" class="group">
      <summary class="cursor-pointer rounded font-semibold text-highlighted">
        {{ $t('consoleOrders.event.list') }}
        <span class="figures ml-1 font-normal text-muted">{{ events.length }}</span>
      </summary>
      <EventList class="mt-3" :events="events" :selected="selected?.eventId ?? null" @select="select" />
    </details>

    <section v-if="acts.length > 0" class="max-w-xl">
      <SectionHead :title="$t('consoleMessages.audit.title')" />
      <ActList :acts="acts" />
    </section>
  </div>
</template>
