<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import BuyLabelsDialog from '../../labels/BuyLabelsDialog.vue'
import { useLabelApp } from '../../labels/useLabels'
import MoreActions from '../../parts/buttons/MoreActions.vue'
import SecondaryButton from '../../parts/buttons/SecondaryButton.vue'
import { useLongRead } from '../../parts/data/useLongRead'
import { useReading } from '../../parts/data/useReading'
import SelectionBar from '../../parts/lists/SelectionBar.vue'
import type { OrderFilter } from '../orderFilter'
import { ordersOf } from './batches'
import DeliveriesDialog from './DeliveriesDialog.vue'
import { MatchingOrdersQuery, OrdersToShipQuery } from './documents'
import LabelsDialog from './LabelsDialog.vue'
import type { OrderToShip } from './packing'
import ShipmentsDialog from './ShipmentsDialog.vue'
import TagsDialog from './TagsDialog.vue'

/** The actions on the selected orders. */
const props = defineProps<{ filter: OrderFilter; hasPages: boolean }>()
const emit = defineEmits<{ tagged: []; shipped: [] }>()
const chosen = defineModel<readonly string[]>({ required: true })
const { can } = useSession()
const { t } = useI18n()
const read = useReading()
const labelApp = useLabelApp()
const reading = useLongRead()

const dialog = ref<'buy' | 'ship' | 'deliver' | 'labels' | 'tags' | null>(null)
const orders = shallowRef<readonly OrderToShip[]>([])

const matching = async (after: string | null) => (await read(MatchingOrdersQuery, { ...props.filter, after })).orders

async function open(name: 'buy' | 'ship' | 'deliver' | 'labels') {
  const current = await reading.collect(ordersOf(chosen.value, (ids) => read(OrdersToShipQuery, { ids })))
  if (!current) return
  orders.value = current
  dialog.value = name
}

/** With a label app, shipping by hand and a carrier's own tool are the exception. */
const rare = computed(() => [
  labelApp.value && can('ORDERS_WRITE') && { label: t('consoleOrders.acts.ship.action'), onSelect: () => open('ship') },
  labelApp.value && { label: t('consoleOrders.labels.action'), onSelect: () => open('labels') },
  can('ORDERS_WRITE') &&
    props.filter.view !== 'TO_SHIP' && {
      label: t('consoleOrders.acts.deliver.action'),
      onSelect: () => open('deliver'),
    },
  can('ORDERS_WRITE') && { label: t('consoleOrders.tags.edit'), onSelect: () => (dialog.value = 'tags') },
])
</script>

<template>
  <SelectionBar v-model="chosen" :reading :matching="hasPages ? matching : undefined">
    <UButton v-if="can('ORDERS_WRITE')" size="sm" @click="open(labelApp ? 'buy' : 'ship')">
      {{ $t(labelApp ? 'consoleLabels.buy.title' : 'consoleOrders.acts.ship.action') }}
    </UButton>
    <SecondaryButton size="sm" icon="i-lucide-printer" :to="{ name: 'console-orders-print' }">
      {{ $t('consoleOrders.slip.print') }}
    </SecondaryButton>
    <SecondaryButton v-if="!labelApp" size="sm" @click="open('labels')">
      {{ $t('consoleOrders.labels.action') }}
    </SecondaryButton>
    <MoreActions :actions="rare" size="sm" />
    <ShipmentsDialog v-if="dialog === 'ship'" :orders="orders" @done="emit('shipped')" @close="dialog = null" />
    <BuyLabelsDialog
      v-else-if="dialog === 'buy'"
      :orders="orders"
      :test-mode="labelApp?.testMode"
      @done="emit('shipped')"
      @close="dialog = null"
    />
    <LabelsDialog v-else-if="dialog === 'labels'" :orders="orders" @close="dialog = null" />
    <DeliveriesDialog
      v-else-if="dialog === 'deliver'"
      :orders="orders"
      @done="emit('shipped')"
      @close="dialog = null"
    />
    <TagsDialog v-else-if="dialog === 'tags'" :ids="chosen" @tried="emit('tagged')" @close="dialog = null" />
  </SelectionBar>
</template>
