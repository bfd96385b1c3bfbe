<script setup lang="ts">
import { computed } from 'vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import LoadingLines from '../parts/LoadingLines.vue'
import { usePolledQuery } from '../parts/usePolledQuery'
import { SalesSummaryQuery } from './documents'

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

const { number } = useFormat()
const variables = computed(() => ({ from: props.from, to: props.to }))
const { data, error, isCurrent, refresh } = usePolledQuery({ query: SalesSummaryQuery, variables }, EVERY_MS)
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="!isCurrent || !data" :count="LINES.length" />
  <p v-else-if="data.salesSummary.length === 0" class="border-t border-default py-4 text-sm text-muted">{{ $t('consoleBooks.summary.empty') }}</p>
  <div v-else class="space-y-6 text-sm">
    <table v-for="summary in data.salesSummary" :key="summary.total.currencyCode" class="w-full">
      <caption class="pb-2 text-left text-muted">
        {{ $t('consoleBooks.summary.orders', { n: number(summary.orders), currency: summary.total.currencyCode }, summary.orders) }}
      </caption>
      <tbody class="divide-y divide-(--ui-border-muted) border-y border-default">
        <tr v-for="{ name, sign } in LINES" :key="name" :class="{ 'font-semibold text-highlighted': sign === '=' }">
          <th scope="row" class="py-2 text-left" :class="sign === '=' ? 'font-semibold' : 'font-normal'">
            <span class="inline-block w-4 text-muted">{{ sign }}</span>
            {{ $t(`consoleBooks.summary.lines.${name}`) }}
          </th>
          <td class="figures py-2 text-right"><MoneyText :value="summary[name]" /></td>
        </tr>
      </tbody>
    </table>
    <p class="text-muted">{{ $t('consoleBooks.summary.text') }}</p>
  </div>
</template>
