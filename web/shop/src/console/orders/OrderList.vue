<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import PageTurner from '../parts/PageTurner.vue'
import { useFilters } from '../parts/useFilters'
import { filterOf } from './orderFilter'
import OrderTable from './OrderTable.vue'
import { isShippableInBulk } from './outcomes'
import ShipmentsDialog from './ShipmentsDialog.vue'
import { useOrders } from './useOrders'
import type { Shipment } from './useShipments'

/** A page of the filtered orders. */
const { can } = useSession()
const { t } = useI18n()
const { filters, withChanges } = useFilters('status', 'q', 'from', 'to', 'awaitingPayment')

const PER_PAGE = 25

const { orders, pageInfo, error, fetching, retry } = useOrders(() => ({
  first: PER_PAGE,
  after: filters.value.after || null,
  ...filterOf(filters.value),
}))

const shippable = computed(() => orders.value.filter(isShippableInBulk))
const chosen = ref<readonly string[]>([])
/** Orders that were shipped or left the list meanwhile are no longer selected. */
const due = computed(() => shippable.value.filter(({ id }) => chosen.value.includes(id)))
/** The dialog keeps its orders, even if the list behind it changes. */
const shipments = shallowRef<readonly Shipment[] | null>(null)

/** Whether the status or date filters may hide orders. */
const emptyText = computed(() => {
  const { q, status, from, to, awaitingPayment } = filters.value
  if (status || from || to || awaitingPayment) return t('consoleOrders.filteredOut')
  return q ? t('consoleOrders.foundNothing') : undefined
})
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="retry" />
  <template v-else>
    <UButton
      v-if="shippable.length > 0 && can('ORDERS_WRITE')"
      color="neutral"
      variant="outline"
      icon="i-lucide-truck"
      class="mb-3"
      :disabled="due.length === 0"
      @click="shipments = due"
    >
      {{ $t('consoleOrders.shipments.action', due.length) }}
    </UButton>
    <OrderTable v-model:chosen="chosen" :orders="orders" :fetching="fetching" :empty-text="emptyText" />
    <PageTurner
      :after="filters.after"
      :next="pageInfo?.hasNextPage ? pageInfo.endCursor : null"
      :page-at="(after) => withChanges({ after })"
    />
  </template>
  <ShipmentsDialog v-if="shipments" :orders="shipments" @done="retry" @close="shipments = null" />
</template>
