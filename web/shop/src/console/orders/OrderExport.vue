<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/ui/useFormat'
import { useBookDownload } from '../books/useBookDownload'
import { usePeriod } from '../parts/usePeriod'

/** Downloads the books' file of orders for the list's days. It names them, because no other filter applies. */
const props = defineProps<{ from: string; to: string }>()
const { calendarDay } = useFormat()
const { period, isInvalid } = usePeriod(computed(() => props))
const { start, pending, failureText } = useBookDownload()
</script>

<template>
  <p v-if="failureText" role="alert" class="text-sm text-error">{{ failureText }}</p>
  <p v-else class="text-sm text-muted">
    {{ isInvalid ? $t('consoleOrders.export.wrongPeriod') : $t('consoleOrders.export.period', { from: calendarDay(period.from), to: calendarDay(period.to) }) }}
  </p>
  <UButton
    color="neutral"
    variant="ghost"
    icon="i-lucide-download"
    :loading="pending !== null"
    :disabled="isInvalid"
    @click="start({ name: 'orders', type: 'csv' }, period)"
  >
    {{ $t('consoleProducts.export') }}
  </UButton>
</template>
