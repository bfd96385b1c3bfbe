<script setup lang="ts">
import { useEventListener, useLocalStorage } from '@vueuse/core'
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import FaultNotice from '@/ui/FaultNotice.vue'
import type { Origin } from '../../afterSale/origins'
import OriginSelect from '../../afterSale/OriginSelect.vue'
import { hasFailed } from '../../labels/labels'
import { useLabelFiles } from '../../labels/useLabels'
import PageHead from '../../parts/layout/PageHead.vue'
import { useFilters } from '../../parts/lists/useFilters'
import { useLongRead } from '../../parts/data/useLongRead'
import { useReading } from '../../parts/data/useReading'
import { useLocations } from '../../stock/useLocations'
import PackingSlip from '../PackingSlip.vue'
import { notePrinted } from '../printedAddresses'
import { ordersOf } from './batches'
import { OrdersToPrintQuery } from './documents'
import OrderReport from './OrderReport.vue'
import { papersOf, parcelPapersOf, pickedOrder } from './papers'
import type { OrderToPrint } from './papers'
import PickList from './PickList.vue'
import { useObstacleText } from './useObstacleText'
import { selectedIds, useLabelled } from './useSelection'

/**
 * The pick list, packing slips and labels of the orders that are selected in the list. `list=parcels` prints only their
 * parcels, and `list=labelled` those of the last purchase of labels.
 */
const { t } = useI18n()
const { filters } = useFilters('list')
const read = useReading()
const obstacleText = useObstacleText()
const { locations } = useLocations()
const { collect, count, fault, pending } = useLongRead()

const selected = filters.value.list === 'labelled' ? useLabelled().value.ids : selectedIds()
const isParcels = ['parcels', 'labelled'].includes(filters.value.list)
const orders = shallowRef<OrderToPrint[]>([])
const load = async () =>
  (orders.value = (await collect(ordersOf(selected, (ids) => read(OrdersToPrintQuery, { ids })))) ?? [])
void load()

const papers = computed(() => orders.value.map(isParcels ? parcelPapersOf : papersOf))
const printed = computed(() => papers.value.filter(({ obstacle }) => !obstacle))
const leftOut = computed(() =>
  papers.value
    .filter((it) => !printed.value.includes(it))
    .map(({ order, obstacle }) => {
      const label = order.labels?.at(-1)
      const failure = label && hasFailed(label) && `${t('consoleLabels.notices.FAILED.name')}: ${label.message ?? ''}`
      const text = obstacle === 'NOT_SHIPPED' && failure ? failure : obstacleText(obstacle ?? '', order)
      return { ...order, detail: order.shippingAddress?.fullName, text, tone: 'bad' as const }
    }),
)
const unshipped = computed(() => printed.value.filter(({ parcel }) => !parcel).map(({ order }) => order))
const planned = shallowRef(new Map<string, Origin>())
const locationId = ref<string | null | undefined>(null)
const picked = computed(() =>
  printed.value.map((it) => pickedOrder(it, planned.value.get(it.order.id), locations.value[0]?.id ?? '')),
)

const wanted =
  filters.value.list === 'pick'
    ? ref({ pick: true, slips: false, labels: false })
    : useLocalStorage('prost.papers', { pick: true, slips: true, labels: true })
const isPriced = useLocalStorage('prost.slip.prices', false)
const labels = computed(() => printed.value.flatMap(({ label }) => label ?? []))
const { files, save, saving, failure } = useLabelFiles(() => labels.value)
const hasPages = computed(() => printed.value.length > 0 && (wanted.value.pick || wanted.value.slips))
const wantedFiles = computed(() => (wanted.value.labels ? files.value : []))

/** Labels need their own paper, so they are a file. The print dialog comes last, because it halts the page. */
async function print() {
  for (const file of wantedFiles.value) if (!(await save(file))) break
  if (hasPages.value) window.print()
}
useEventListener('beforeprint', () => wanted.value.slips && notePrinted(...unshipped.value))
</script>

<template>
  <PageHead
    :title="printed.length > 0 ? $t('consoleOrders.print.title', printed.length) : $t('consoleOrders.slip.print')"
    :up="{ to: { name: 'console-orders' }, text: $t('console.orders') }"
    class="max-w-3xl print:hidden"
  >
    <UButton
      icon="i-lucide-printer"
      :loading="saving"
      :disabled="(!hasPages && wantedFiles.length === 0) || locationId === undefined"
      @click="print"
    >
      {{ $t('consoleOrders.slip.print') }}
    </UButton>
  </PageHead>
  <div class="mb-6 max-w-3xl space-y-4 text-sm print:hidden">
    <p role="status" class="text-muted empty:m-0">
      <template v-if="pending">{{ $t('console.export.progress', { n: count }) }}</template>
      <template v-else-if="orders.length === 0 && !fault">{{ $t('consoleOrders.print.none') }}</template>
    </p>
    <p v-if="failure" role="alert" class="text-error">{{ failure }}</p>
    <OrderReport :rows="leftOut" :heading="$t('consoleOrders.print.leftOut', leftOut.length)" />
    <div v-if="printed.length > 0" class="flex flex-wrap gap-x-6 gap-y-3">
      <UCheckbox v-model="wanted.pick" :label="$t('consoleOrders.print.pick')" />
      <UCheckbox v-model="wanted.slips" :label="$t('consoleOrders.print.slips')" />
      <UCheckbox
        v-if="labels.length > 0"
        v-model="wanted.labels"
        :label="$t(`consoleLabels.print.${files.length > 1 ? 'files' : 'file'}`, labels.length)"
      />
      <UCheckbox v-if="wanted.slips" v-model="isPriced" :label="$t('consoleOrders.slip.prices')" />
    </div>
    <OriginSelect
      v-if="unshipped.length > 0"
      :order-ids="unshipped.map(({ id }) => id)"
      class="max-w-sm"
      @change="locationId = $event"
      @planned="planned = $event"
    />
  </div>
  <FaultNotice v-if="fault" :fault="fault" @retry="load" />
  <div v-else-if="printed.length > 0" class="space-y-6 *:not-first:break-before-page print:space-y-0">
    <PickList v-if="wanted.pick" :orders="picked" :locations="locations" />
    <PackingSlip
      v-for="{ order, parcel } in wanted.slips ? printed : []"
      :key="order.id"
      :order="order"
      :parcel="parcel"
      :is-priced="isPriced"
    />
  </div>
</template>
