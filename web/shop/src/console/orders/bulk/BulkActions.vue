<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useSession } from '@/account/useSession'
import BuyLabelsDialog from '../../labels/BuyLabelsDialog.vue'
import { useLabelApp } from '../../labels/useLabels'
import SecondaryButton from '../../parts/buttons/SecondaryButton.vue'
import { pagesOf, useLongRead } from '../../parts/data/useLongRead'
import { useReading } from '../../parts/data/useReading'
import type { OrderFilter } from '../orderFilter'
import { ordersOf } from './batches'
import DeliveriesDialog from './DeliveriesDialog.vue'
import { MatchingOrdersQuery, OrdersToShipQuery } from './documents'
import LabelsDialog from './LabelsDialog.vue'
import type { OrderToShip } from './packing'
import ShipmentsDialog from './ShipmentsDialog.vue'
import TagsDialog from './TagsDialog.vue'
import { MAX_SELECTED } from './useSelection'

/** The actions on the selected orders. They stay at the bottom of the window, so that selecting moves no row. */
const props = defineProps<{ filter: OrderFilter; hasPages: boolean }>()
const emit = defineEmits<{ tagged: []; shipped: [] }>()
const chosen = defineModel<readonly string[]>({ required: true })
const { can } = useSession()
const read = useReading()
const labelApp = useLabelApp()
const { collect, cancel, count, fault, pending } = useLongRead()
watch(chosen, cancel)

const dialog = ref<'buy' | 'reprint' | 'ship' | 'deliver' | 'labels' | 'tags' | null>(null)
const orders = shallowRef<readonly OrderToShip[]>([])

async function selectMatching() {
  const matching = await collect(
    pagesOf(async (after) => (await read(MatchingOrdersQuery, { ...props.filter, after })).orders),
    MAX_SELECTED,
  )
  if (matching) chosen.value = matching.map(({ id }) => id)
}

async function open(name: 'buy' | 'reprint' | 'ship' | 'deliver' | 'labels') {
  const current = await collect(ordersOf(chosen.value, (ids) => read(OrdersToShipQuery, { ids })))
  if (!current) return
  orders.value = current
  dialog.value = name
}
</script>

<template>
  <section
    v-show="chosen.length > 0"
    :aria-label="$t('consoleOrders.shipments.select')"
    class="sticky bottom-0 z-20 mt-4 flex flex-wrap items-center justify-between gap-2 rounded-lg border border-accented bg-default p-3 shadow-lg"
  >
    <div class="flex flex-wrap items-center gap-x-3">
      <p role="status" class="text-sm font-medium text-highlighted">
        {{
          pending
            ? $t('console.export.progress', { n: count })
            : $t(`consoleOrders.bulk.${chosen.length < MAX_SELECTED ? 'selected' : 'limit'}`, { n: chosen.length })
        }}
      </p>
      <UButton v-if="hasPages" variant="link" size="sm" class="px-0" @click="selectMatching">
        {{ $t('consoleOrders.bulk.all', { max: MAX_SELECTED }) }}
      </UButton>
      <UButton variant="link" size="sm" class="px-0" @click="chosen = []">{{ $t('consoleOrders.bulk.clear') }}</UButton>
    </div>
    <div class="-m-1 flex gap-2 overflow-x-auto p-1 *:shrink-0">
      <UButton v-if="labelApp && can('ORDERS_WRITE')" size="sm" @click="open('buy')">
        {{ $t('consoleLabels.buy.title') }}
      </UButton>
      <SecondaryButton v-if="labelApp" size="sm" @click="open('reprint')">
        {{ $t('consoleLabels.reprint.title') }}
      </SecondaryButton>
      <UButton
        v-if="can('ORDERS_WRITE')"
        :color="labelApp ? 'neutral' : 'primary'"
        :variant="labelApp ? 'outline' : 'solid'"
        size="sm"
        @click="open('ship')"
      >
        {{ $t('consoleOrders.acts.ship.action') }}
      </UButton>
      <SecondaryButton size="sm" :to="{ name: 'console-orders-print' }">
        {{ $t('consoleOrders.print.slips') }}
      </SecondaryButton>
      <SecondaryButton size="sm" :to="{ name: 'console-orders-print', query: { list: 'pick' } }">
        {{ $t('consoleOrders.print.pick') }}
      </SecondaryButton>
      <SecondaryButton size="sm" @click="open('labels')">{{ $t('consoleOrders.labels.action') }}</SecondaryButton>
      <SecondaryButton v-if="can('ORDERS_WRITE') && filter.view !== 'TO_SHIP'" size="sm" @click="open('deliver')">
        {{ $t('consoleOrders.acts.deliver.action') }}
      </SecondaryButton>
      <SecondaryButton v-if="can('ORDERS_WRITE')" size="sm" @click="dialog = 'tags'">
        {{ $t('consoleOrders.tags.edit') }}
      </SecondaryButton>
    </div>
    <ActionErrors domain="console" :errors="[]" :fault="fault" class="w-full" />
    <ShipmentsDialog v-if="dialog === 'ship'" :orders="orders" @done="emit('shipped')" @close="dialog = null" />
    <BuyLabelsDialog
      v-else-if="dialog === 'buy' || dialog === 'reprint'"
      :orders="orders"
      :test-mode="labelApp?.testMode"
      :reprint="dialog === 'reprint'"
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
  </section>
</template>
