<script setup lang="ts">
import { useEventListener, useLocalStorage } from '@vueuse/core'
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePageTitle } from '@/app/usePageTitle'
import FaultNotice from '@/ui/FaultNotice.vue'
import PageHead from '../../parts/layout/PageHead.vue'
import { useFilters } from '../../parts/lists/useFilters'
import { useLongRead } from '../../parts/data/useLongRead'
import { useReading } from '../../parts/data/useReading'
import { isShippable } from '../outcomes'
import PackingSlip from '../PackingSlip.vue'
import { notePrinted } from '../printedAddresses'
import type { SlipOrder } from '../useOrders'
import { ordersOf } from './batches'
import { PackingSlipsQuery } from './documents'
import { isToPack } from './packing'
import PickList from './PickList.vue'
import { selectedIds } from './useSelection'

/** The packing slips or the pick list of the orders that are selected in the list. */
const { t } = useI18n()
const { filters } = useFilters('list')
const read = useReading()
const { collect, count, fault, pending } = useLongRead()

const isPickList = computed(() => filters.value.list === 'pick')
const title = computed(() => t(`consoleOrders.print.${isPickList.value ? 'pick' : 'slips'}`))
usePageTitle(() => title.value)

const selected = selectedIds()
const orders = shallowRef<SlipOrder[]>([])
const load = async () =>
  (orders.value = (await collect(ordersOf(selected, (ids) => read(PackingSlipsQuery, { ids })))) ?? [])
void load()

/** Once their labels are bought, orders are shipped, and their slips are those of their newest parcels. */
const isOfParcels = computed(() => filters.value.list === 'parcels')
const parcelOf = (order: SlipOrder) =>
  isOfParcels.value ? order.fulfillments.findLast((it) => !it.cancelledAt) : undefined
const isPrinted = (order: SlipOrder) =>
  isOfParcels.value ? parcelOf(order) : isShippable(order) && order.items.some(isToPack)
const printed = computed(() => orders.value.filter(isPrinted))
const leftOut = computed(() => orders.value.filter((order) => !isPrinted(order)).map(({ number }) => number))

const isPriced = useLocalStorage('prost.slip.prices', false)
const print = () => window.print()
useEventListener('beforeprint', () => isPickList.value || isOfParcels.value || notePrinted(...printed.value))
</script>

<template>
  <PageHead :title="title" :up="{ to: { name: 'console-orders' }, text: $t('console.orders') }" class="print:hidden">
    <UCheckbox v-if="!isPickList" v-model="isPriced" :label="$t('consoleOrders.slip.prices')" class="mr-3" />
    <UButton icon="i-lucide-printer" :disabled="printed.length === 0" @click="print">
      {{ $t('consoleOrders.slip.print') }}
    </UButton>
  </PageHead>
  <div role="status" class="max-w-3xl text-sm text-muted *:mb-6 print:hidden">
    <p v-if="pending">{{ $t('console.export.progress', { n: count }) }}</p>
    <p v-else-if="leftOut.length > 0">
      {{ $t(isOfParcels ? 'consoleLabels.noParcel' : 'consoleOrders.print.leftOut', { orders: leftOut.join(', ') }) }}
    </p>
    <p v-else-if="orders.length === 0 && !fault">{{ $t('consoleOrders.print.none') }}</p>
  </div>
  <FaultNotice v-if="fault" :fault="fault" @retry="load" />
  <PickList v-else-if="isPickList && printed.length > 0" :orders="printed" />
  <div v-else class="space-y-6 print:space-y-0">
    <PackingSlip
      v-for="order in printed"
      :key="order.id"
      :order="order"
      :parcel="parcelOf(order)"
      :is-priced="isPriced"
      class="not-first:break-before-page"
    />
  </div>
</template>
