<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { withGoods } from '@/orders/afterSale'
import ParcelLink from '@/orders/ParcelLink.vue'
import UnitList from '@/orders/UnitList.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import { isPrintable } from '../labels/labels'
import PrintLabels from '../labels/PrintLabels.vue'
import VoidLabel from '../labels/VoidLabel.vue'
import { LABEL_COLUMNS, parcelLabelRow } from '../orders/bulk/packing'
import { hasBalance } from '../orders/outcomes'
import type { ConsoleOrder, ConsoleParcel } from '../orders/useOrders'
import MoreActions from '../parts/buttons/MoreActions.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { writeCarrierCsv } from '../parts/files/csv'
import { save } from '../parts/files/download'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import TimeText from '../parts/time/TimeText.vue'
import { useLocations } from '../stock/useLocations'
import ParcelDialog from './ParcelDialog.vue'

const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: [] }>()
const { t } = useI18n()
const { can } = useSession()
const { money, region } = useFormat()
const { hasSeveral, nameOf } = useLocations()

const DELIVERY_LOOKS = {
  IN_TRANSIT: { icon: 'i-lucide-truck', tone: 'busy' },
  READY_FOR_PICKUP: { icon: 'i-lucide-store', tone: 'busy' },
  DELIVERED: { icon: 'i-lucide-package-check', tone: 'good' },
  PROBLEM: { icon: 'i-lucide-circle-x', tone: 'bad' },
  RETURNED: { icon: 'i-lucide-undo-2', tone: 'bad' },
} as const

const asked = shallowRef<{ parcel: ConsoleParcel; mode: 'track' | 'cancel' } | null>(null)
const labelOf = (id: string) => props.order.labels?.find(({ fulfillmentId }) => fulfillmentId === id)
const parcels = computed(() =>
  withGoods(props.order.fulfillments, props.order.items).map((parcel) => ({ parcel, label: labelOf(parcel.id) })),
)
const isChangeable = computed(() => props.order.status !== 'DELIVERED' && can('ORDERS_WRITE'))

function rareActions(parcel: ConsoleParcel) {
  const isSent = !props.order.shippingMethod?.pickup
  const hasCash = Boolean(parcel.amountToCollect) && hasBalance(props.order)
  const ask = (mode: 'track' | 'cancel') => () => (asked.value = { parcel, mode })
  return [
    isSent &&
      hasCash &&
      !labelOf(parcel.id) && { label: t('consoleOrders.labels.action'), onSelect: () => exportLabel(parcel) },
    isSent && isChangeable.value && { label: t('consoleOrders.acts.track.action'), onSelect: ask('track') },
    isChangeable.value && { label: t('consoleAfterSale.parcels.cancel.action'), onSelect: ask('cancel') },
  ]
}

function exportLabel(parcel: ConsoleParcel) {
  const rows = [parcelLabelRow(props.order, parcel, region.value)]
  save(
    `label-${props.order.number}-${parcel.number}.csv`,
    'text/csv',
    writeCarrierCsv(LABEL_COLUMNS, rows, region.value),
  )
}
</script>

<template>
  <section v-if="parcels.length > 0">
    <SectionHead :title="$t('consoleAfterSale.parcels.title')" />
    <ul class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
      <li v-for="{ parcel, label } in parcels" :key="parcel.id" class="space-y-1.5 py-3">
        <div class="flex flex-wrap items-baseline gap-x-5">
          <h3 class="font-medium text-highlighted">{{ $t('consoleAfterSale.parcels.name', { n: parcel.number }) }}</h3>
          <OutcomeTag
            v-if="parcel.cancelledAt"
            :text="$t('consoleAfterSale.parcels.cancelled')"
            icon="i-lucide-ban"
            tone="quiet"
          />
          <ParcelLink v-else-if="parcel.tracking" :tracking="parcel.tracking" class="min-w-0 text-toned" />
          <OutcomeTag
            v-if="parcel.deliveryStatus"
            v-bind="DELIVERY_LOOKS[parcel.deliveryStatus]"
            :text="$t(`consoleLabels.delivery.${parcel.deliveryStatus}`)"
          />
          <span v-if="hasSeveral && nameOf(parcel.locationId)" class="wrap-anywhere text-toned">
            {{ $t('consoleAfterSale.origin.from', { name: nameOf(parcel.locationId) }) }}
          </span>
          <TimeText :at="parcel.createdAt" class="ml-auto text-muted" />
        </div>
        <p v-if="label?.message" class="wrap-anywhere text-toned">{{ label.message }}</p>
        <p v-if="label?.status === 'VOIDED'" class="text-muted">{{ $t('consoleLabels.voided') }}</p>
        <p v-else-if="label?.cost" class="text-muted">{{ $t('consoleLabels.cost', { amount: money(label.cost) }) }}</p>
        <UnitList :lines="order.items" :items="parcel.items" />
        <p v-if="parcel.amountToCollect && hasBalance(order)" class="font-medium text-highlighted">
          {{ $t('consoleOrders.slip.collect', { amount: money(parcel.amountToCollect) }) }}
        </p>
        <div v-if="!parcel.cancelledAt" class="flex flex-wrap gap-2 pt-1">
          <PrintLabels v-if="label && isPrintable(label)" :label="label" />
          <SecondaryButton
            :to="{ name: 'console-packing-slip', params: { id: order.id }, query: { parcel: parcel.number } }"
            :aria-label="$t('consoleAfterSale.parcels.slip', { n: parcel.number })"
            size="sm"
            icon="i-lucide-printer"
          >
            {{ $t('consoleOrders.slip.title') }}
          </SecondaryButton>
          <VoidLabel
            v-if="isChangeable && label?.status === 'BOUGHT' && !parcel.deliveryStatus"
            :id="label.id"
            @tried="emit('tried')"
          />
          <MoreActions :actions="rareActions(parcel)" size="sm" />
        </div>
      </li>
    </ul>
    <ParcelDialog
      v-if="asked"
      v-bind="asked"
      :has-label="labelOf(asked.parcel.id)?.status === 'BOUGHT' && !asked.parcel.deliveryStatus"
      @tried="emit('tried')"
      @close="asked = null"
    />
  </section>
</template>
