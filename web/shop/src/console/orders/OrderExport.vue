<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'
import { save } from '../parts/download'
import { toCsv } from './csv'
import type { OrderFilter } from './orderFilter'
import { MOST_ORDERS, useOrderExport } from './useOrderExport'

/** Exports all pages of the filtered list as CSV. */
const props = defineProps<{ filter: OrderFilter }>()
const { t } = useI18n()
const { number, region } = useFormat()
const { shop } = useShop()
const toast = useToast()
const { readOrders, count } = useOrderExport()
const isReading = ref(false)

async function exportCsv() {
  isReading.value = true
  try {
    const orders = await readOrders(props.filter)
    if (orders) save('orders.csv', 'text/csv', toCsv(orders, region.value, shop.value.timeZone))
    else toast.add({ title: t('consoleOrders.export.tooMany', { n: number(MOST_ORDERS) }), color: 'error' })
  } catch {
    toast.add({ title: t('ui.fault.title'), description: t('ui.fault.text'), color: 'error' })
  } finally {
    isReading.value = false
  }
}
</script>

<template>
  <p role="status" class="text-sm text-muted">
    {{ isReading ? $t('consoleOrders.export.read', { n: number(count) }, count) : '' }}
  </p>
  <UButton color="neutral" variant="ghost" icon="i-lucide-download" :loading="isReading" @click="exportCsv">
    {{ $t('consoleProducts.export') }}
  </UButton>
</template>
