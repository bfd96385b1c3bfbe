<script setup lang="ts">
import { useEventListener, useLocalStorage } from '@vueuse/core'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePageTitle } from '@/app/usePageTitle'
import FaultNotice from '@/ui/FaultNotice.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import OrderStatusTag from './OrderStatusTag.vue'
import { shownStatus } from './outcomes'
import PackingSlip from './PackingSlip.vue'
import { notePrinted } from './printedAddresses'
import { usePackingSlip } from './useOrders'

const props = defineProps<{ id: string }>()
const { t } = useI18n()
const { order, error, fetching, refresh } = usePackingSlip(() => props.id)

const { filters } = useFilters('parcel')
const parcel = computed(() =>
  order.value?.fulfillments.find((known) => String(known.number) === filters.value.parcel && !known.cancelledAt),
)
const isUnknownParcel = computed(() => filters.value.parcel !== '' && !parcel.value)

const number = computed(() => t('consoleOrders.title', { id: order.value?.number ?? '' }))
// Browsers print the title in the page margin.
usePageTitle(() => `${t('consoleOrders.slip.title')} · ${number.value}`)

const isPriced = useLocalStorage('prost.slip.prices', false)
const print = () => window.print()
// Records the printed address, however printing was started, so that shipping warns of a later change.
useEventListener('beforeprint', () => order.value && !parcel.value && notePrinted(order.value))
</script>

<template>
  <PageHead
    :title="$t('consoleOrders.slip.title')"
    :up="{ to: { name: 'console-order', params: { id } }, text: number }"
    class="print:hidden"
  >
    <template v-if="order" #beside>
      <OrderStatusTag :status="shownStatus(order)" :pickup="order.shippingMethod?.pickup" />
    </template>
    <UCheckbox v-if="order" v-model="isPriced" :label="$t('consoleOrders.slip.prices')" class="mr-3" />
    <UButton v-if="order" icon="i-lucide-printer" @click="print">{{ $t('consoleOrders.slip.print') }}</UButton>
  </PageHead>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <USkeleton v-else-if="fetching" class="h-96 max-w-3xl" />
  <p v-else-if="!order" class="max-w-prose border-t border-default py-10 text-muted">
    {{ $t('consoleOrders.unknown') }}
  </p>
  <p v-else-if="isUnknownParcel" class="max-w-prose border-t border-default py-10 text-muted">
    {{ $t('consoleAfterSale.parcels.unknown') }}
  </p>

  <PackingSlip v-else :order="order" :parcel="parcel" :is-priced="isPriced" />
</template>
