<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { digitsOfCurrency, fromMinor, toMinor } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import { barsOf, HOURS, labelOf, sumsIn, timeUnitOf } from './dateRange'
import type { Period } from './dateRange'
import type { DateRange } from './useDateRange'

type Rows = readonly { key: string | null; name: string | null; netSales: { amount: string; currencyCode: string } }[]

/** Net sales over time, from the rows of a report by `timeUnitOf(dates.period)`. */
const props = defineProps<{ dates: DateRange; currency: string; rows: Rows; earlierRows?: Rows }>()

// The chart library is as large as the rest of the console, so the figures do not wait for it.
const BarChart = defineAsyncComponent(() => import('../overview/BarChart.vue'))

const { calendarDay, money, roundMoney } = useFormat()
const digits = computed(() => digitsOfCurrency(props.currency))
const isByHour = computed(() => timeUnitOf(props.dates.period) === 'HOUR')

/** Hours are those of the shop's clock, so that two days compare. An hour that it repeats has one bar. */
function seriesOf(rows: Rows, period: Period) {
  const bars = isByHour.value ? HOURS : barsOf(period, props.dates.period)
  const values = rows
    .filter(({ netSales }) => netSales.currencyCode === props.currency)
    .map(({ key, name, netSales }) => ({
      at: (isByHour.value ? name?.slice(11, 16) : key) ?? '',
      value: Number(toMinor(netSales.amount, digits.value)),
    }))
  return {
    labels: bars.map((bar) => (isByHour.value ? bar.from : labelOf(bar, calendarDay))),
    values: sumsIn(bars, values),
  }
}

const asMoney = (minor: number) =>
  money({ amount: fromMinor(BigInt(minor), digits.value), currencyCode: props.currency })
</script>

<template>
  <BarChart
    v-bind="seriesOf(rows, dates.period)"
    :title="$t('consoleBooks.summary.lines.netSales')"
    :unit="isByHour ? 'hour' : 'day'"
    :earlier="
      earlierRows && dates.earlier
        ? { name: $t(`consoleReports.comparisons.${dates.comparison}`), ...seriesOf(earlierRows, dates.earlier) }
        : undefined
    "
    :format="asMoney"
    :axis="(minor: number) => roundMoney(minor / 10 ** digits, currency)"
  />
</template>
