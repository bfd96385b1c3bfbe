<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import type { Money } from '@/ui/useFormat'
import SectionHead from '../parts/layout/SectionHead.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { MarginReportQuery } from './documents'
import SumTable from './SumTable.vue'

/** Gross profit in total and per variant. Renders nothing unless a sale had a cost. */
const props = defineProps<{ from: string; to: string }>()
type Margin = Record<'netSales' | 'profit', Money>

const EVERY_MS = 300_000
const LINES = [
  { name: 'netSales', sign: '' },
  { name: 'cost', sign: '−' },
  { name: 'profit', sign: '=' },
] as const

const { money, percent } = useFormat()
const variables = computed(() => ({ from: props.from, to: props.to }))
const { data, error, isCurrent, refresh } = usePolledQuery({ query: MarginReportQuery, variables }, EVERY_MS)
const hasCost = ({ netSales, profit }: Margin) => Number(netSales.amount) !== 0 || Number(profit.amount) !== 0
const share = ({ netSales, profit }: Margin) =>
  Number(netSales.amount) > 0 ? percent(Number(profit.amount) / Number(netSales.amount)) : '–'
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <section v-else-if="isCurrent && data?.marginReport.some(({ total }) => hasCost(total))">
    <SectionHead :title="$t('consoleBooks.margin.title')" />
    <div
      v-for="{ total, products } in data?.marginReport"
      :key="total.cost.currencyCode"
      class="mb-4 space-y-2 text-sm"
    >
      <SumTable :lines="LINES" :amounts="total" texts="consoleBooks.margin.lines">
        {{ $t('consoleBooks.margin.caption', { share: share(total) }) }}
      </SumTable>
      <p v-if="Number(total.salesWithoutCost.amount) !== 0">
        {{ $t('consoleBooks.margin.withoutCost', { amount: money(total.salesWithoutCost) }) }}
      </p>
      <details>
        <summary class="cursor-pointer py-2 text-primary">{{ $t('consoleBooks.margin.products') }}</summary>
        <p
          v-for="{ productId, name, margin } in products"
          :key="productId"
          class="flex justify-between gap-4 border-t border-default py-2"
        >
          <RouterLink
            :to="{ name: 'console-product', params: { id: productId } }"
            class="wrap-anywhere hover:underline"
          >
            {{ name }}
          </RouterLink>
          <span class="figures shrink-0">
            {{ hasCost(margin) ? `${money(margin.profit)} · ${share(margin)}` : $t('consoleBooks.margin.noCost') }}
          </span>
        </p>
      </details>
    </div>
    <p class="text-sm text-muted">{{ $t('consoleBooks.margin.text') }}</p>
  </section>
</template>
