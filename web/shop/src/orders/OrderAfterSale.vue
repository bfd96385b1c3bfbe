<script setup lang="ts">
import { computed } from 'vue'
import { isZero } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import { separateParcels, shownRefunds } from './afterSale'
import type { AfterSale } from './afterSale'
import OrderEdits from './OrderEdits.vue'
import OrderGiftCard from './OrderGiftCard.vue'
import OrderInvoices from './OrderInvoices.vue'
import OrderReturns from './OrderReturns.vue'
import OrderSection from './OrderSection.vue'
import ParcelLink from './ParcelLink.vue'
import type { Collectable } from './progress'
import UnitList from './UnitList.vue'

/** An order's gift cards, edits, parcels, returns, refunds and invoices. `token` is the order link's, on the page that needs no login. */
const props = defineProps<{ order: AfterSale & Collectable; token?: string }>()
defineEmits<{ changed: [] }>()
const { date, money } = useFormat()

const parcels = computed(() => separateParcels(props.order))
const handover = computed(() => (props.order.shippingMethod?.pickup ? 'pickup' : 'shipping'))
// Refunds of a plain amount are listed with their payment. An edit that paid nothing out is listed only as an edit.
const refunds = computed(() =>
  shownRefunds(props.order).filter((refund) => refund.byItem && !(refund.editId && isZero(refund.paidOut.amount))),
)
</script>

<template>
  <div class="space-y-8">
    <OrderSection v-if="order.giftCards?.length" :title="$t('orders.giftCards.title')">
      <OrderGiftCard v-for="card in order.giftCards" :key="card.id" :card="card" :order-id="order.id" :token="token" />
    </OrderSection>

    <OrderSection v-if="parcels.length > 0" :title="$t(`orders.parcels.${handover}.title`)">
      <li v-for="parcel in parcels" :key="parcel.id" class="py-4">
        <p class="font-medium text-highlighted">
          {{ $t(`orders.parcels.${handover}.one`, { number: parcel.number, date: date(parcel.createdAt) }) }}
        </p>
        <ParcelLink v-if="parcel.tracking" :tracking="parcel.tracking" class="mt-1" />
        <UnitList :lines="order.items" :items="parcel.items" />
        <p v-if="parcel.amountToCollect && !isZero(order.balanceDue.amount)" class="mt-1 text-sm">
          {{ $t('orders.parcels.toPay', { amount: money(parcel.amountToCollect) }) }}
        </p>
      </li>
    </OrderSection>

    <OrderEdits v-if="order.edits.length > 0" :edits="order.edits" :items="order.items" />

    <OrderReturns
      v-if="order.returns.length > 0 || order.returnableUntil"
      :order="order"
      :token="token"
      @changed="$emit('changed')"
    />

    <OrderSection v-if="refunds.length > 0" :title="$t('orders.refunds.title')">
      <li v-for="refund in refunds" :key="refund.id" class="py-4">
        <p class="font-medium text-highlighted">
          {{
            isZero(refund.paidOut.amount)
              ? $t('orders.refunds.offset', { amount: money(refund.offset) })
              : $t(`orders.refund.${refund.status}`, { amount: money(refund.paidOut), date: date(refund.createdAt) })
          }}
        </p>
        <p v-if="refund.storeCredit" class="mt-1 text-sm text-muted">{{ $t('orders.refunds.storeCredit') }}</p>
        <p v-if="refund.exchange" class="mt-1 text-sm text-muted">
          {{ $t('orders.edits.difference', { amount: money(refund.paidOut) }) }}
        </p>
        <UnitList v-else :lines="order.items" :items="refund.items" />
        <p v-if="!isZero(refund.shipping.amount)" class="mt-1 text-sm text-muted">
          {{ $t('orders.refunds.shipping', { amount: money(refund.shipping) }) }}
        </p>
        <p
          v-if="!refund.editId && !isZero(refund.offset.amount) && !isZero(refund.paidOut.amount)"
          class="mt-1 text-sm text-muted"
        >
          {{ $t('orders.refunds.offset', { amount: money(refund.offset) }) }}
        </p>
      </li>
    </OrderSection>

    <OrderInvoices v-if="order.invoices.length > 0" :invoices="order.invoices" :token="token" />
  </div>
</template>
