<script setup lang="ts">
import { useEventListener, useLocalStorage } from '@vueuse/core'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePageTitle } from '@/app/usePageTitle'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import AddressLines from '@/checkout/AddressLines.vue'
import PriceBreakdown from '@/checkout/PriceBreakdown.vue'
import ShippingMethodText from '@/checkout/ShippingMethodText.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import MetadataList from '@/ui/MetadataList.vue'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import { slipLines } from '../afterSale/progress'
import PageHead from '../parts/PageHead.vue'
import { useFilters } from '../parts/useFilters'
import OrderStatusTag from './OrderStatusTag.vue'
import { notePrinted } from './printedAddresses'
import SlipSender from './SlipSender.vue'
import { usePackingSlip } from './useOrders'

/** A printable packing slip, white in both themes. It shows prices only on request, because many parcels are gifts. */
const props = defineProps<{ id: string }>()
const { t } = useI18n()
const { date } = useFormat()
const catalogLanguage = useCatalogLanguage()
const { order, error, fetching, retry } = usePackingSlip(() => props.id)

type Item = NonNullable<typeof order.value>['items'][number]

const { filters } = useFilters('parcel')
const parcel = computed(() => order.value?.fulfillments.find((known) => String(known.number) === filters.value.parcel && !known.cancelledAt))
const isUnknownParcel = computed(() => filters.value.parcel !== '' && !parcel.value)
const lines = computed(() => slipLines<Item>(order.value?.items ?? [], parcel.value))
/** The order's totals belong only on a slip that lists all of it. */
const isWhole = computed(() => lines.value.length === order.value?.items.length && lines.value.every((line) => line.packed === line.quantity))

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
    <template v-if="order" #beside><OrderStatusTag :status="order.status" :pickup="order.shippingMethod?.pickup" /></template>
    <UCheckbox v-if="order" v-model="isPriced" :label="$t('consoleOrders.slip.prices')" class="mr-3" />
    <UButton v-if="order" icon="i-lucide-printer" @click="print">{{ $t('consoleOrders.slip.print') }}</UButton>
  </PageHead>
  <FaultNotice v-if="error" :fault="error" @retry="retry" />
  <USkeleton v-else-if="fetching" class="h-96 max-w-3xl" />
  <p v-else-if="!order" class="max-w-prose border-t border-default py-10 text-muted">{{ $t('consoleOrders.unknown') }}</p>
  <p v-else-if="isUnknownParcel" class="max-w-prose border-t border-default py-10 text-muted">{{ $t('consoleAfterSale.parcels.unknown') }}</p>

  <article
    v-else
    class="light max-w-3xl bg-default p-6 text-default ring ring-default sm:p-10 print:max-w-none print:p-0 print:ring-0"
  >
    <SlipSender />
    <h2 class="text-heading font-semibold text-highlighted">{{ number }}</h2>
    <p v-if="order.test" class="mt-1 font-semibold text-highlighted">{{ $t('consoleOrders.test.text') }}</p>
    <p v-if="parcel" class="mt-1 font-semibold text-highlighted">{{ $t('consoleAfterSale.parcels.name', { n: parcel.number }) }}</p>
    <p class="mt-1 font-mono text-xs [overflow-wrap:anywhere]">{{ order.id }}</p>
    <p class="mt-1 text-sm">{{ $t('consoleOrders.placed') }} {{ date(order.createdAt) }}</p>
    <AddressLines v-if="order.shippingAddress" :address="order.shippingAddress" class="mt-8 text-highlighted" />
    <div v-if="order.shippingMethod" class="mt-6">
      <h3 class="text-sm text-muted">{{ $t(order.shippingMethod.pickup ? 'checkout.charges.pickup' : 'checkout.delivery.legend') }}</h3>
      <ShippingMethodText :method="order.shippingMethod" />
    </div>
    <div v-if="order.customerNote" class="mt-6">
      <h3 class="text-sm text-muted">{{ $t('consoleOrders.customerNote') }}</h3>
      <p class="wrap-anywhere whitespace-pre-line">{{ order.customerNote }}</p>
    </div>
    <MetadataList :entries="order.metadata" class="mt-6" />
    <table class="mt-8 w-full text-left text-sm">
      <thead class="border-b border-inverted">
        <tr>
          <th scope="col" class="w-24 py-2 pr-4">{{ $t('consoleOrders.quantity') }}</th>
          <th scope="col" class="py-2 pr-4">{{ $t('consoleOrders.item') }}</th>
          <th scope="col" class="py-2">{{ $t('consoleProducts.sku') }}</th>
          <th v-if="isPriced" scope="col" class="py-2 pl-4 text-right">{{ $t(`consoleOrders.slip.${isWhole ? 'price' : 'unitPrice'}`) }}</th>
        </tr>
      </thead>
      <tbody class="divide-y divide-default">
        <tr v-for="item in lines" :key="item.id" class="break-inside-avoid align-baseline">
          <td class="figures py-2.5 pr-4 font-semibold text-highlighted">{{ item.packed }}</td>
          <td class="py-2.5 pr-4 [overflow-wrap:anywhere]">
            <span :lang="catalogLanguage">{{ item.name }}</span>
            <MetadataList :entries="item.metadata" />
            <span v-if="!item.requiresShipping" class="block text-xs font-semibold">{{ $t('consoleOrders.slip.notShipped') }}</span>
          </td>
          <td class="py-2.5 font-mono text-xs [overflow-wrap:anywhere]">{{ item.sku ?? item.product?.sku ?? '–' }}</td>
          <td v-if="isPriced" class="figures py-2.5 pl-4 text-right"><MoneyText :value="isWhole ? item.lineTotal : item.unitPrice" /></td>
        </tr>
      </tbody>
    </table>
    <PriceBreakdown v-if="isPriced && isWhole" :prices="order" class="figures break-inside-avoid border-t border-inverted pt-3" />
  </article>
</template>
