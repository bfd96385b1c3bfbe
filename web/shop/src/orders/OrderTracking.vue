<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/ui/useFormat'
import { trackedParcels } from './afterSale'
import type { AfterSale } from './afterSale'
import ParcelLink from './ParcelLink.vue'

/** Each parcel's tracking link and delivery status. */
const props = defineProps<{ order: Pick<AfterSale, 'fulfillments'> }>()
const { dateTime } = useFormat()
const parcels = computed(() => trackedParcels(props.order))
</script>

<template>
  <section v-if="parcels.length > 0" aria-live="polite" class="mt-6 space-y-2">
    <h2 class="text-sm text-muted">{{ $t('orders.parcel') }}</h2>
    <div v-for="{ id, tracking, deliveryStatus, deliveryStatusAt } in parcels" :key="id">
      <ParcelLink v-if="tracking" :tracking="tracking" />
      <p v-if="deliveryStatus" class="font-medium text-highlighted">
        {{ $t(`orders.deliveryStatus.${deliveryStatus}`) }}
        <span v-if="deliveryStatusAt" class="text-sm font-normal text-muted">· {{ dateTime(deliveryStatusAt) }}</span>
      </p>
    </div>
  </section>
</template>
