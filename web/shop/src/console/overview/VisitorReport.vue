<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import SectionHead from '../parts/layout/SectionHead.vue'
import { usePercentText } from '../parts/values/usePercentText'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { barsOf, labelOf, sumsIn } from '../reports/dateRange'
import type { Period } from '../reports/dateRange'
import { VisitorsQuery } from './documents'

/** The visits of a period, their sources, and how many led to an order. */
const props = defineProps<{ period: Period }>()

const BarChart = defineAsyncComponent(() => import('./BarChart.vue'))

const EVERY_MS = 60_000
const SHOWN_AT_FIRST = 5

const { t } = useI18n()
const { calendarDay, number } = useFormat()
const percentText = usePercentText()
const variables = computed(() => props.period)
const { data, error, refresh } = usePolledQuery({ query: VisitorsQuery, variables }, EVERY_MS)

const report = computed(() => data.value?.visitors)
const bars = computed(() => barsOf(props.period))
const values = computed(() =>
  sumsIn(bars.value, report.value?.days.map(({ day, visits }) => ({ at: day, value: visits })) ?? []),
)
const showsAll = ref(false)

const rate = (share: number | null) => (share === null ? '–' : percentText((Math.min(share, 1) * 100).toFixed(1)))
const nameOf = (source: string | null) =>
  source === '(other)' ? t('consoleOverview.visitors.other') : (source ?? t('consoleOverview.visitors.direct'))
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <USkeleton v-else-if="!report" class="h-60 w-full" aria-hidden="true" />
  <div v-else class="grid gap-x-10 gap-y-8 lg:grid-cols-2">
    <div class="min-w-0">
      <div class="flex flex-wrap items-baseline justify-between gap-x-3">
        <p class="text-heading font-semibold text-highlighted">{{ number(report.visits) }}</p>
        <p class="text-sm text-muted">
          {{ $t('consoleOverview.visitors.conversion') }}
          <span class="font-semibold text-highlighted">{{ rate(report.conversionRate) }}</span>
        </p>
      </div>
      <BarChart
        :title="$t('consoleOverview.visitors.title')"
        unit="day"
        :labels="bars.map((bar) => labelOf(bar, calendarDay))"
        :values="values"
        :format="number"
        :axis="number"
      />
    </div>
    <section class="min-w-0">
      <SectionHead :title="$t('consoleOverview.visitors.sources')">
        <UButton v-if="report.sources.length > SHOWN_AT_FIRST" variant="link" class="p-0" @click="showsAll = !showsAll">
          {{ $t(showsAll ? 'consoleOverview.visitors.fewer' : 'consoleProducts.preview.more') }}
        </UButton>
      </SectionHead>
      <table v-if="report.sources.length > 0" class="w-full text-sm">
        <thead class="text-xs text-muted">
          <tr class="border-b border-default">
            <th scope="col" class="py-1.5 text-left font-medium">{{ $t('consoleOverview.visitors.source') }}</th>
            <th
              v-for="column in ['visits', 'orders', 'rate']"
              :key="column"
              scope="col"
              class="py-1.5 pl-3 text-right font-medium"
            >
              {{ $t(`consoleOverview.visitors.${column}`) }}
            </th>
          </tr>
        </thead>
        <tbody class="divide-y divide-(--ui-border-muted)">
          <tr v-for="(row, index) in report.sources.slice(0, showsAll ? undefined : SHOWN_AT_FIRST)" :key="index">
            <td class="py-2 wrap-anywhere">
              {{ nameOf(row.source) }}
              <span class="block text-xs text-muted">{{ [row.medium, row.campaign].filter(Boolean).join(' · ') }}</span>
            </td>
            <td class="figures py-2 pl-3 text-right text-highlighted">{{ number(row.visits) }}</td>
            <td class="figures py-2 pl-3 text-right text-muted">{{ number(row.orders) }}</td>
            <td class="figures py-2 pl-3 text-right text-muted">
              {{ rate(row.visits > 0 ? row.orders / row.visits : null) }}
            </td>
          </tr>
        </tbody>
      </table>
      <p v-else class="border-t border-default py-4 text-sm text-muted">{{ $t('consoleOverview.visitors.none') }}</p>
    </section>
  </div>
</template>
