<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePageTitle } from '@/app/usePageTitle'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import FailedRefundNotice from '../afterSale/FailedRefundNotice.vue'
import OrderInvoices from '../afterSale/OrderInvoices.vue'
import OrderParcels from '../afterSale/OrderParcels.vue'
import OrderRefunds from '../afterSale/OrderRefunds.vue'
import OrderGiftCards from '../giftCards/OrderGiftCards.vue'
import LabelNotices from '../labels/LabelNotices.vue'
import { useLabelApp } from '../labels/useLabels'
import QuietButton from '../parts/buttons/QuietButton.vue'
import PageHead from '../parts/layout/PageHead.vue'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import OrderReturns from '../returns/OrderReturns.vue'
import DetachDialog from './DetachDialog.vue'
import MarkPaid from './MarkPaid.vue'
import MarkTestDialog from './MarkTestDialog.vue'
import OrderActions from './OrderActions.vue'
import OrderFacts from './OrderFacts.vue'
import OrderHistory from './OrderHistory.vue'
import OrderItems from './OrderItems.vue'
import OrderPayments from './OrderPayments.vue'
import OrderStatusTag from './OrderStatusTag.vue'
import PaymentFlags from './PaymentFlags.vue'
import PaymentNotice from './PaymentNotice.vue'
import PaymentStatusTag from './PaymentStatusTag.vue'
import TestTag from './TestTag.vue'
import { flagsOf, isShippable, mayBeTrial } from './outcomes'
import { useGuestBuyer } from './useGuestBuyer'
import { useOrder } from './useOrders'

const props = defineProps<{ id: string }>()
const { can } = useSession()
const { t } = useI18n()
const { dateTime } = useFormat()
const { order, saga, history, status, error, fetching, retry, changed } = useOrder(() => props.id)
const labelApp = useLabelApp()
const { guest, refresh: refreshGuest } = useGuestBuyer(() => props.id)

const isMarking = ref(false)
const isDetaching = ref(false)
const title = computed(() => t('consoleOrders.title', { id: order.value?.number ?? '' }))
usePageTitle(() => title.value)

const recipientOf = ({
  fullName,
  line1,
  city,
  countryCode,
}: Partial<Record<'fullName' | 'line1' | 'city' | 'countryCode', string | null>>) =>
  [fullName, line1, city, countryCode].filter(Boolean).join(', ')
</script>

<template>
  <PageHead
    :title="title"
    :text="order ? dateTime(order.createdAt) : undefined"
    :up="{ to: { name: 'console-orders' }, text: $t('console.orders') }"
    :more="[
      guest && {
        label: $t('consoleOrders.detach.action'),
        icon: 'i-lucide-unlink',
        onSelect: () => (isDetaching = true),
      },
    ]"
  >
    <template #beside>
      <PaymentStatusTag
        v-if="order?.paymentStatus"
        :status="order.paymentProcessing ? 'PROCESSING' : order.paymentStatus"
      />
      <OrderStatusTag v-if="status" :status="status" :pickup="order?.shippingMethod?.pickup" />
      <OutcomeTag
        v-if="order?.current.exchanged && order.current.items.length > 0"
        :text="$t('consoleReturns.status.EXCHANGED')"
        icon="i-lucide-arrow-left-right"
        tone="quiet"
      />
      <TestTag v-if="order?.test" />
    </template>
    <QuietButton
      v-if="order && isShippable(order)"
      :to="{ name: 'console-packing-slip', params: { id } }"
      icon="i-lucide-printer"
    >
      {{ $t('consoleOrders.slip.title') }}
    </QuietButton>
    <MarkPaid v-if="order && can('ORDERS_WRITE')" :order="order" @tried="changed" />
    <OrderActions
      v-if="order"
      :order="order"
      :saga="saga ?? null"
      :buys-labels="Boolean(labelApp)"
      @opened="retry"
      @done="changed"
    />
  </PageHead>
  <DetachDialog
    v-if="isDetaching && guest"
    :order-id="id"
    :wrong-email="guest.email"
    @tried="changed"
    @done="refreshGuest"
    @close="isDetaching = false"
  />

  <FaultNotice v-if="error" :fault="error" @retry="retry" />
  <div v-else-if="fetching && !order" aria-hidden="true" class="space-y-6">
    <USkeleton class="h-72 w-full" />
    <USkeleton class="h-40 w-full" />
  </div>
  <p v-else-if="!order" class="max-w-prose border-t border-default py-10 text-muted">
    {{ $t('consoleOrders.unknown') }}
  </p>

  <div v-else :key="order.id" class="space-y-10">
    <!-- On a narrow screen, the customer's details are far down. -->
    <p v-if="order.shippingAddress" class="-mt-2 mb-5 text-sm wrap-anywhere text-toned lg:hidden">
      {{ recipientOf(order.shippingAddress) }}
    </p>
    <PaymentFlags :flags="flagsOf(order)" :shortages="order.stockShortages" />
    <PaymentNotice :order="order" @tried="changed" />
    <LabelNotices :order="order" @tried="changed" />
    <FailedRefundNotice :items="order.items" />
    <div class="grid grid-cols-1 gap-x-12 gap-y-10 lg:grid-cols-[minmax(0,1fr)_20rem] lg:grid-rows-[auto_1fr]">
      <div class="min-w-0 space-y-10">
        <OrderItems :order="order" @tried="changed" />
        <OrderReturns :order="order" @tried="changed" />
        <OrderParcels :order="order" @tried="changed" />
        <OrderRefunds :order="order" />
        <OrderPayments :payments="order.payments" :order-method="order.paymentMethod" @tried="changed">
          <QuietButton v-if="mayBeTrial(order) && can('REFUNDS_WRITE')" size="sm" @click="isMarking = true">
            {{ $t('consoleOrders.markTest.action') }}
          </QuietButton>
          <MarkTestDialog v-if="isMarking" :order-id="order.id" @tried="changed" @close="isMarking = false" />
        </OrderPayments>
        <OrderGiftCards :order="order" />
        <OrderInvoices :order="order" @tried="changed" />
      </div>
      <OrderFacts :order="order" :saga="saga ?? null" class="lg:row-span-2" @tried="retry" />
      <OrderHistory :order="order" :entries="history" @tried="changed" />
    </div>
  </div>
</template>
