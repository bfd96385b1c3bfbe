<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import FormDialog from '../../parts/dialogs/FormDialog.vue'
import OrderReport from './OrderReport.vue'
import type { ReportRow } from './OrderReport.vue'
import { whyNotDelivered } from './packing'
import type { OrderToShip } from './packing'
import { useDeliveries } from './useDeliveries'

/** Marks the selected orders as delivered, and names those that it leaves out or that fail. */
const props = defineProps<{ orders: readonly OrderToShip[] }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const { run, results, deliveredCount, pending, fault } = useDeliveries()

const ids = computed(() => props.orders.filter((order) => !whyNotDelivered(order)).map(({ id }) => id))
const isDone = computed(() => results.size === ids.value.length)
const rows = computed(() =>
  props.orders.flatMap((order): ReportRow[] => {
    const obstacle = whyNotDelivered(order)
    const tone = obstacle === 'ALREADY_DELIVERED' ? ('quiet' as const) : ('bad' as const)
    const result = obstacle ? { text: t(`consoleOrders.deliveries.${obstacle}`), tone } : results.get(order.id)
    return result ? [{ id: order.id, number: order.number, ...result }] : []
  }),
)

function close() {
  if (results.size > 0) emit('done')
  emit('close')
}
</script>

<template>
  <FormDialog
    width="2xl"
    :title="$t('consoleOrders.acts.deliver.title')"
    :text="$t('consoleOrders.deliveries.text')"
    :confirm="isDone ? $t('console.done') : $t('consoleOrders.deliveries.action', ids.length - results.size)"
    :action="{ pending, fault }"
    :submit="() => (isDone ? close() : run(ids))"
    @close="close"
  >
    <p role="status" class="font-medium text-highlighted empty:m-0">
      {{ results.size > 0 ? $t('consoleOrders.deliveries.report', { n: deliveredCount, total: orders.length }) : '' }}
    </p>
    <OrderReport :rows="rows" />
  </FormDialog>
</template>
