<script setup lang="ts">
import { computed, ref } from 'vue'
import OriginSelect from '../../afterSale/OriginSelect.vue'
import QuietButton from '../../parts/buttons/QuietButton.vue'
import FormDialog from '../../parts/dialogs/FormDialog.vue'
import OrderReport from './OrderReport.vue'
import type { ReportRow } from './OrderReport.vue'
import { useShipments } from './useShipments'
import type { Shipment } from './useShipments'

/** A dialog that ships the rows that have a `shipment`. Progress and results then replace the form in its slot. */
const props = defineProps<{
  title: string
  rows: readonly (ReportRow & { shipment: Shipment | null })[]
  disabled?: boolean
}>()
const emit = defineEmits<{ done: []; close: [] }>()
const { run, results, shippedCount, pending, userErrors, fault } = useShipments()

const shipments = computed(() => props.rows.flatMap(({ shipment }) => shipment ?? []))
const locationId = ref<string | null | undefined>(null)
const hasStarted = computed(() => pending.value || results.size > 0)
const isDone = computed(() => results.size > 0 && results.size === shipments.value.length)
const report = computed(() => props.rows.map((row) => ({ ...row, ...results.get(row.shipment?.id ?? '') })))

async function ship() {
  await run(shipments.value, locationId.value)
  if (results.size > 0) emit('done')
}
</script>

<template>
  <!-- No `submit`: barcode scanners end a number with Enter, which must not ship the orders. -->
  <FormDialog
    :title="title"
    :text="$t('consoleOrders.shipments.text')"
    width="2xl"
    :action="{ pending, userErrors, fault }"
    uninterruptible
    @close="emit('close')"
  >
    <div v-show="!hasStarted" class="space-y-5">
      <slot />
      <OriginSelect :order-ids="shipments.map(({ id }) => id)" @change="locationId = $event" />
    </div>
    <div role="status" class="font-medium text-highlighted empty:m-0">
      <p v-if="hasStarted">{{ $t('consoleOrders.shipments.report', { n: shippedCount, total: rows.length }) }}</p>
      <p v-else-if="rows.length > 0">
        {{ $t('consoleOrders.shipments.ready', { n: shipments.length, total: rows.length }) }}
      </p>
    </div>
    <UProgress v-if="pending" :model-value="results.size" :max="shipments.length" />
    <OrderReport :rows="report.filter((row) => hasStarted || row.line || !row.shipment)" />
    <template #buttons>
      <QuietButton v-if="!isDone" :disabled="pending" @click="emit('close')">
        {{ $t('console.cancel') }}
      </QuietButton>
      <UButton
        :loading="pending"
        :disabled="disabled || locationId === undefined || shipments.length === 0"
        @click="isDone ? emit('close') : ship()"
      >
        {{ isDone ? $t('console.done') : $t('consoleOrders.shipments.action', shipments.length - results.size) }}
      </UButton>
    </template>
  </FormDialog>
</template>
