<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import MoneyText from '@/ui/MoneyText.vue'
import { SalesSummaryQuery } from '../books/documents'
import { usePolledQuery } from '../parts/data/usePolledQuery'

/** Net sales in each currency, with a link to their calculation. */
const props = defineProps<{ from: string; to: string }>()

// Slower than the reports beside it, because this reads every order of the period.
const EVERY_MS = 120_000

const period = computed(() => ({ from: props.from, to: props.to }))
const { data, error, isCurrent } = usePolledQuery({ query: SalesSummaryQuery, variables: period }, EVERY_MS)
</script>

<template>
  <p class="flex min-h-6 flex-wrap items-baseline gap-x-3 text-sm text-muted">
    <RouterLink :to="{ name: 'console-books', query: period }" class="text-primary hover:underline">{{ $t('consoleBooks.summary.lines.netSales') }}</RouterLink>
    <span v-if="error">{{ $t('consoleOverview.tasks.unknown') }}</span>
    <template v-else-if="isCurrent && data">
      <MoneyText v-for="{ netSales } in data.salesSummary" :key="netSales.currencyCode" :value="netSales" class="font-semibold text-highlighted" />
      <span>{{ data.salesSummary.length > 0 ? $t('consoleBooks.netSalesText') : $t('consoleBooks.summary.empty') }}</span>
    </template>
  </p>
</template>
