<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { ResultOf } from '@/graphql/tada'
import { goodsOf } from '@/orders/current'
import type { CurrentGoodsFields } from '@/orders/currentFields'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import { useDestinationNames } from '../destinations/useDestinationNames'
import DataTable from '../parts/lists/DataTable.vue'
import RowLink from '../parts/lists/RowLink.vue'
import TagList from '../parts/values/TagList.vue'
import { unitsToPack } from './bulk/packing'
import type { OrderRowFields } from './documents'
import OrderStatusTag from './OrderStatusTag.vue'
import { flagsOf, hasBalance, shownStatus } from './outcomes'
import PaymentStatusTag from './PaymentStatusTag.vue'
import TestTag from './TestTag.vue'
import { useFailures } from './useFailures'

/** The list of one customer loads the items, and shows them in place of the name. */
type OrderRow = ResultOf<typeof OrderRowFields> & {
  goods?: ResultOf<typeof CurrentGoodsFields>
  items?: readonly { unshippedQuantity: number; requiresShipping?: boolean }[]
}

const props = defineProps<{
  orders: readonly OrderRow[]
  fetching: boolean
  emptyText?: string
  isForPacking?: boolean
}>()
/** The ids of the selected orders. Without this model, there are no checkboxes. */
const chosen = defineModel<readonly string[]>('chosen')
const { t } = useI18n()
const { nameOf } = useFailures()
const { nameOf: countryName } = useDestinationNames()
const { dateTime, money } = useFormat()

const columns = computed(() => [
  { id: 'select', header: t('consoleOrders.shipments.select'), class: 'cell-select w-8', hidden: !chosen.value },
  { id: 'order', header: t('consoleOrders.order') },
  { id: 'date', header: t('consoleOrders.date'), class: 'cell-right' },
  { id: 'customer', header: t(props.orders[0]?.goods ? 'consoleOrders.items' : 'consoleOrders.customer') },
  props.isForPacking
    ? { id: 'shipping', header: t('consoleOrders.packing.shipping'), class: 'cell-right' }
    : { id: 'total', header: t('consoleOrders.total'), class: 'cell-right', numeric: true },
  { id: 'payment', header: t('consoleOrders.payments.title') },
  { id: 'fulfillment', header: t('consoleOrders.fulfillment'), class: 'cell-right' },
  {
    id: 'tags',
    header: t('console.tags.label'),
    class: 'cell-wide',
    hidden: !props.orders.some(({ tags }) => tags?.length),
  },
])

/** These flags stand beside the fulfilment, and the others beside the payment. */
const OF_GOODS = ['WITHDRAWN', 'SHORT_OF_STOCK']
</script>

<template>
  <DataTable
    v-model:selected="chosen"
    class="@container"
    :rows="orders"
    :columns="columns"
    :label="$t('console.orders')"
    :selection="{
      all: $t('consoleOrders.shipments.selectAll'),
      one: (order) => $t('consoleOrders.shipments.selectOne', { id: order.number }),
    }"
    :fetching="fetching"
    :empty="{ title: $t('consoleOrders.empty.title'), text: emptyText ?? $t('consoleOrders.empty.text') }"
  >
    <template #order="{ row }">
      <RowLink :to="{ name: 'console-order', params: { id: row.id } }" code>
        {{ row.number }}
      </RowLink>
      <TestTag v-if="row.test" class="ml-2" />
    </template>
    <template #date="{ row }">
      <time :datetime="row.createdAt" class="text-muted">{{ dateTime(row.createdAt) }}</time>
    </template>
    <template #customer="{ row }">
      <span v-if="row.goods" class="line-clamp-2 whitespace-normal">
        {{
          goodsOf(row.goods)
            .map(({ item, quantity }) => `${quantity} × ${item.name}`)
            .join(', ')
        }}
      </span>
      <span v-else class="block max-w-44 truncate">
        {{ row.customerRecord?.name ?? row.shippingAddress?.fullName ?? row.customerRecord?.email ?? '–' }}
      </span>
      <p
        v-if="isForPacking && row.customerNote"
        class="mt-0.5 line-clamp-4 max-w-64 min-w-32 border-l-2 border-primary pl-2 text-xs wrap-anywhere whitespace-normal"
        :title="row.customerNote"
      >
        <span class="sr-only">{{ $t('consoleOrders.customerNote') }}:</span>
        {{ row.customerNote }}
      </p>
    </template>
    <template #shipping="{ row }">
      <p class="min-w-28 wrap-anywhere whitespace-normal">{{ row.shippingMethod?.name }}</p>
      <p class="text-xs whitespace-normal text-muted">
        {{ $t('consoleOrders.packing.units', unitsToPack(row.items ?? [])) }}
        <template v-if="row.shippingAddress && !row.shippingMethod?.pickup">
          · {{ countryName(row.shippingAddress.countryCode) }}
        </template>
      </p>
    </template>
    <template #total="{ row }"><MoneyText :value="row.current.total" /></template>
    <template #payment="{ row }">
      <PaymentStatusTag v-if="row.paymentStatus" :status="row.paymentStatus" />
      <p v-if="hasBalance(row)" class="text-xs text-muted">
        {{ $t('consoleOrders.balance.short', { amount: money(row.balanceDue) }) }}
      </p>
      <p
        v-for="flag in flagsOf(row).filter((it) => !OF_GOODS.includes(it))"
        :key="flag"
        class="text-xs font-medium text-error"
      >
        {{ $t(`consoleOrders.flags.${flag}.name`) }}
      </p>
    </template>
    <template #fulfillment="{ row }">
      <OrderStatusTag :status="shownStatus(row)" :pickup="row.shippingMethod?.pickup" />
      <p v-if="row.failureCode" class="text-xs whitespace-normal text-muted">{{ nameOf(row.failureCode) }}</p>
      <p
        v-for="flag in flagsOf(row).filter((it) => OF_GOODS.includes(it))"
        :key="flag"
        class="text-xs font-medium text-error"
      >
        {{ $t(`consoleOrders.flags.${flag}.name`) }}
      </p>
    </template>
    <template #tags="{ row }"><TagList :tags="row.tags" class="@min-[50rem]:max-w-36" /></template>
  </DataTable>
</template>

<style scoped>
/* Where the columns do not fit, each order is a block of two columns. */
@container (width < 50rem) {
  :deep(tbody tr) {
    display: grid;
    grid-template-columns: auto auto;
    gap: 0.125rem 0.5rem;
    padding-block: 0.625rem;
  }
  :deep(tbody tr:has(.cell-select)) {
    padding-left: 2rem;
  }
  :deep(td) {
    padding: 0;
  }
  :deep(th:not(.cell-select)) {
    display: none;
  }
  :deep(th.cell-select) {
    padding-left: 0;
  }
  :deep(td.cell-select) {
    position: absolute;
    top: 0.625rem;
    left: 0;
  }
  :deep(.cell-right) {
    text-align: right;
  }
  :deep(.cell-wide) {
    grid-column: span 2;
  }
}
</style>
