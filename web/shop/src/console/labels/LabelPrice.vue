<script setup lang="ts">
import { computed } from 'vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useErrorText } from '@/ui/useErrorText'
import type { ParcelItems } from '../afterSale/origins'
import ServiceSelect from './ServiceSelect.vue'
import { useQuotes } from './useQuotes'

/** The services and prices for one order's label. `locationId` is undefined while it loads. */
const props = defineProps<{
  parcel: { orderId: string; weightGrams: number | null; items: ParcelItems | null }
  locationId?: string | null
}>()
const serviceId = defineModel<string>()
const textOf = useErrorText('console')
const isComplete = computed(() => props.parcel.weightGrams !== null && Boolean(props.parcel.items?.length))
const { quoteOf, isLoading, fault, retry } = useQuotes(
  // The dialog asks for consent by itself, and the price does not depend on it.
  () => (isComplete.value ? [{ ...props.parcel, shipAnyway: true }] : []),
  () => props.locationId,
)
const quote = computed(() => (isComplete.value ? quoteOf(props.parcel.orderId) : undefined))
const loading = computed(() => isLoading(props.parcel.orderId))
const warning = computed(() => quote.value?.userErrors.map(textOf)[0] ?? quote.value?.message)
</script>

<template>
  <div class="space-y-1 text-sm">
    <ServiceSelect
      v-model="serviceId"
      :label="$t('consoleLabels.service.label')"
      :services="quote?.services"
      :loading="loading"
    />
    <p role="status" class="wrap-anywhere" :class="warning && !loading ? 'text-warning' : 'text-muted'">
      <template v-if="loading">{{ $t('consoleLabels.price.loading') }}</template>
      <template v-else-if="warning">{{ warning }}</template>
      <template v-else-if="isComplete && !quote?.services">{{ $t('consoleLabels.price.unknown') }}</template>
    </p>
    <FaultNotice v-if="fault" :fault="fault" @retry="retry" />
  </div>
</template>
