<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import FormDialog from '../../parts/dialogs/FormDialog.vue'
import { writeCarrierCsv } from '../../parts/files/csv'
import { save } from '../../parts/files/download'
import { noteLabelled } from '../printedAddresses'
import OrderReport from './OrderReport.vue'
import type { ReportRow } from './OrderReport.vue'
import { LABEL_COLUMNS, labelRow, weightGrams, whyNoLabel, whyNotShipped } from './packing'
import type { OrderToShip } from './packing'

/** Exports addresses and weights for a carrier's tool, and says first what the file lacks. */
const props = defineProps<{ orders: readonly OrderToShip[] }>()
const { t } = useI18n()
const { can } = useSession()
const { shop } = useShop()
const { region } = useFormat()

const obstacleOf = (order: OrderToShip) => whyNoLabel(order) ?? (order.stockShortages?.length ? 'SHORT_OF_STOCK' : null)
const labelled = computed(() => props.orders.filter((order) => !obstacleOf(order)))
const remarks = computed(() =>
  props.orders.flatMap((order): ReportRow[] => {
    const obstacle = obstacleOf(order)
    if (obstacle)
      return [
        {
          ...order,
          text: t('consoleOrders.bulk.leftOut', { what: t(`consoleOrders.bulk.status.${obstacle}`) }),
          tone: 'bad',
        },
      ]
    const warnings = [whyNotShipped(order, shop.value), weightGrams(order) === null && 'NO_WEIGHT'].filter(Boolean)
    return warnings.length > 0
      ? [
          {
            ...order,
            text: warnings.map((name) => t(`consoleOrders.bulk.status.${name}`)).join(' · '),
            tone: 'warning',
          },
        ]
      : []
  }),
)

function download() {
  save(
    'labels.csv',
    'text/csv',
    writeCarrierCsv(
      LABEL_COLUMNS,
      labelled.value.map((order) => labelRow(order, region.value)),
      region.value,
    ),
  )
  noteLabelled(...labelled.value)
  return true
}
</script>

<template>
  <FormDialog
    :title="$t('consoleOrders.labels.action')"
    :text="$t('consoleOrders.labels.text')"
    :confirm="$t('consoleOrders.labels.confirm', labelled.length)"
    :disabled="labelled.length === 0"
    :submit="download"
  >
    <OrderReport :rows="remarks" />
    <p v-if="!can('CUSTOMERS_READ')" class="text-sm text-muted">{{ $t('consoleOrders.labels.noEmail') }}</p>
    <a href="/manual/merchants/labels.html" target="_blank" class="block text-sm text-primary underline">
      {{ $t('consoleLabels.manual') }}
    </a>
  </FormDialog>
</template>
