<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useShop } from '@/shop/useShop'
import FaultNotice from '@/ui/FaultNotice.vue'
import { digitsOfCurrency, fromMinor, toMinor } from '@/ui/money'
import SelectField from '@/ui/SelectField.vue'
import { useFormat } from '@/ui/useFormat'
import ChangeText from '../reports/ChangeText.vue'
import { timeUnitOf } from '../reports/dateRange'
import SalesChart from '../reports/SalesChart.vue'
import { useCompared } from '../reports/useDateRange'
import type { DateRange } from '../reports/useDateRange'
import { SalesFiguresQuery } from './documents'
import TopProducts from './TopProducts.vue'

/** The books' key figures with their change, the chart of net sales, and the top products. */
const props = defineProps<{ dates: DateRange }>()
type Sales = ResultOf<typeof SalesFiguresQuery>

const { shop } = useShop()
const { money, number, percent } = useFormat()
const more = { unit: timeUnitOf(props.dates.period) }
const { current, earlier, error, retry } = useCompared(SalesFiguresQuery, props.dates, () => ({
  current: more,
  earlier: more,
}))

const currencies = computed(() => {
  const sold = current.value?.salesSummary.map(({ netSales }) => netSales.currencyCode) ?? []
  const own = shop.value.currency
  return sold.length === 0 || sold.includes(own) ? [...new Set([own, ...sold])] : sold
})
const chosen = ref<string>()
const currency = computed(() => chosen.value ?? currencies.value[0] ?? shop.value.currency)

const minorOf = (amount: string | undefined, code: string) => Number(toMinor(amount ?? '0', digitsOfCurrency(code)))
const asMoney = (minor: number, currencyCode = currency.value) =>
  money({ amount: fromMinor(BigInt(minor), digitsOfCurrency(currencyCode)), currencyCode })
const ordersOf = (rows: readonly { orders: number | null }[]) =>
  rows.reduce((sum, { orders }) => sum + (orders ?? 0), 0)

/** A figure is null if it has no meaning without orders. */
const tiles = computed(() => {
  const tile = (label: string, read: (sales: Sales) => number | null, format: (value: number) => string) => {
    const [now = null, was = null] = [current.value, earlier.value].map((sales) => (sales ? read(sales) : null))
    return { label, now, was, text: (value: number | null) => (value === null ? '–' : format(value)) }
  }
  const summaryOf = (sales: Sales, code: string) =>
    sales.salesSummary.find(({ netSales }) => netSales.currencyCode === code)
  const average = (sales: Sales) => {
    const value = summaryOf(sales, currency.value)?.averageOrderValue
    return value ? minorOf(value.amount, currency.value) : null
  }
  const returning = (sales: Sales) => {
    const rows = sales.customers.flatMap((breakdown) => breakdown.rows)
    return ordersOf(rows) > 0 ? ordersOf(rows.filter(({ key }) => key === 'RETURNING')) / ordersOf(rows) : null
  }
  return [
    ...currencies.value.map((code) =>
      tile(
        'consoleBooks.summary.lines.netSales',
        (sales) => minorOf(summaryOf(sales, code)?.netSales.amount, code),
        (minor) => asMoney(minor, code),
      ),
    ),
    tile('console.orders', (sales) => ordersOf(sales.salesSummary), number),
    tile('consoleOverview.average', average, asMoney),
    tile('consoleOverview.returning', returning, percent),
  ]
})

const timesOf = (sales: Sales) => sales.times.flatMap(({ rows }) => rows)
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="retry" />
  <USkeleton v-else-if="!current" class="h-96 w-full" aria-hidden="true" />
  <div v-else class="space-y-6">
    <dl
      class="flex flex-wrap gap-px overflow-hidden rounded-md border border-default bg-(--ui-border) text-sm text-muted"
    >
      <div
        v-for="({ label, now, was, text }, index) in tiles"
        :key="index"
        class="grow basis-40 space-y-1 bg-default p-4"
      >
        <dt>{{ $t(label) }}</dt>
        <dd>
          <span class="mr-2 text-heading font-semibold text-highlighted">{{ text(now) }}</span>
          <ChangeText v-if="now !== null && was" :now="now" :earlier="was" />
        </dd>
        <dd v-if="dates.earlier">{{ $t(`consoleReports.comparisons.${dates.comparison}`) }}: {{ text(was) }}</dd>
      </div>
    </dl>
    <SelectField
      v-if="currencies.length > 1"
      :model-value="currency"
      :label="$t('consoleOverview.currency')"
      :options="currencies.map((value) => ({ value, text: value }))"
      class="w-fit"
      @update:model-value="chosen = $event"
    />
    <div class="grid grid-cols-1 gap-x-10 gap-y-8 lg:grid-cols-2">
      <div>
        <SalesChart :dates :currency :rows="timesOf(current)" :earlier-rows="earlier && timesOf(earlier)" />
        <p class="mt-2 text-xs text-muted">{{ $t('consoleBooks.netSalesText') }}</p>
      </div>
      <TopProducts :period="dates.period" :currency="currency" />
    </div>
  </div>
</template>
