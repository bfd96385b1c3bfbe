<script setup lang="ts">
import { computed } from 'vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { SalesSummaryQuery } from './documents'
import SumTable from './SumTable.vue'

/** The calculation from gross sales to the total, for each currency. */
const props = defineProps<{ from: string; to: string }>()

const EVERY_MS = 300_000
const LINES = [
  { name: 'grossSales', sign: '' },
  { name: 'discounts', sign: '−' },
  { name: 'refunds', sign: '−' },
  { name: 'netSales', sign: '=' },
  { name: 'shipping', sign: '+' },
  { name: 'tax', sign: '+' },
  { name: 'total', sign: '=' },
] as const

const { money, number } = useFormat()
const variables = computed(() => ({ from: props.from, to: props.to }))
const { data, error, isCurrent, refresh } = usePolledQuery({ query: SalesSummaryQuery, variables }, EVERY_MS)
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="!isCurrent || !data" :count="LINES.length" />
  <p v-else-if="data.salesSummary.length === 0" class="border-t border-default py-4 text-sm text-muted">
    {{ $t('consoleBooks.summary.empty') }}
  </p>
  <div v-else class="space-y-6 text-sm">
    <div v-for="summary in data.salesSummary" :key="summary.total.currencyCode">
      <SumTable :lines="LINES" :amounts="summary" texts="consoleBooks.summary.lines">
        {{
          $t(
            'consoleBooks.summary.orders',
            { n: number(summary.orders), currency: summary.total.currencyCode },
            summary.orders,
          )
        }}
      </SumTable>
      <p v-if="Number(summary.exchanges.amount) !== 0" class="pt-2 text-muted">
        {{ $t('consoleBooks.summary.exchanges', { amount: money(summary.exchanges) }) }}
      </p>
    </div>
    <p class="text-muted">{{ $t('consoleBooks.summary.text') }}</p>
  </div>
</template>
