<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { PaymentOptionsQuery } from '@/checkout/documents'
import { isBuiltIn } from '@/checkout/payment/paymentMethods'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import DataTable from '../parts/lists/DataTable.vue'
import { useTaxNames } from '../taxes/useTaxNames'
import ChangeText from './ChangeText.vue'
import { SalesBreakdownQuery } from './documents'
import SalesChart from './SalesChart.vue'
import { useCompared } from './useDateRange'
import type { DateRange } from './useDateRange'

/** The sales of a range by one dimension, with a table for each currency. */
const props = defineProps<{ by: VariablesOf<typeof SalesBreakdownQuery>['by']; dates: DateRange }>()
type Breakdown = ResultOf<typeof SalesBreakdownQuery>['salesBreakdown'][number]
type Row = Breakdown['total']

const MAX_ROWS = 1000
const STAFF_DISCOUNT = '00000000-0000-0000-0000-000000000000'
const AMOUNTS = ['grossSales', 'discounts', 'refunds'] as const
const PAGES: Record<string, string> = {
  PRODUCT: 'console-product',
  VARIANT: 'console-product',
  CATEGORY: 'console-category',
  DISCOUNT: 'console-discount',
}

const { t } = useI18n()
const { calendarDay, money, number, percent } = useFormat()
const { countryOf } = useTaxNames()
const catalogLanguage = useCatalogLanguage()
const isOverTime = props.by === 'DAY' || props.by === 'HOUR'
const first = ref(isOverTime ? MAX_ROWS : 50)
// A row may have ranked far lower in the earlier period.
const { current, earlier, error, fetching, retry } = useCompared(SalesBreakdownQuery, props.dates, () => ({
  current: { by: props.by, first: first.value },
  earlier: { by: props.by, first: MAX_ROWS },
}))

const { data: offered } = useQuery({ query: PaymentOptionsQuery, variables: {}, pause: props.by !== 'PAYMENT_METHOD' })

/** An hour is named `2027-10-31 02:00 +01:00`. Its offset shows on a day that has two. */
function hourOf(name: string) {
  const offsets = new Set(current.value?.salesBreakdown.flatMap(({ rows }) => rows.map((row) => row.name?.slice(17))))
  return name.slice(11, 16) + (offsets.size > 1 ? ` (UTC${name.slice(17)})` : '')
}

/** A deleted variant has neither a SKU nor a page. */
const hasPage = ({ key, sku }: Row) => key && key !== STAFF_DISCOUNT && (props.by !== 'VARIANT' || sku)

function nameOf({ key, name }: Row) {
  if (key === null) return name ?? t(`consoleReports.by.${props.by}.none`)
  if (key === STAFF_DISCOUNT) return t('consoleReports.staffDiscounts')
  if (props.by === 'DAY') return calendarDay(key)
  if (props.by === 'HOUR') return hourOf(name ?? '')
  if (props.by === 'COUNTRY') return countryOf(key)
  if (props.by === 'CUSTOMER_TYPE') return t(`consoleReports.customers.${key}`)
  if (props.by !== 'PAYMENT_METHOD') return name ?? t('consoleReports.unnamedDiscount')
  if (key === 'paid' || key === 'card') return t(`consoleReports.methods.${key}`)
  if (isBuiltIn(key)) return t(`checkout.methods.${key}.name`)
  const provider = offered.value?.paymentOptions?.pages.find(({ paymentMethod }) => paymentMethod === key)
  return provider?.name ?? (key === 'paypal' ? 'PayPal' : t('consoleReports.formerProvider'))
}

const netOf = (row?: Row | null) => Number(row?.netSales.amount ?? 0)
function tableOf({ rows, rowCount, others, unassigned, total }: Breakdown) {
  const currency = total.netSales.currencyCode
  const before = earlier.value?.salesBreakdown.find((other) => other.total.netSales.currencyCode === currency)
  const earlierRows = new Map(before?.rows.map((row) => [row.key ?? row.name, row]))
  const sum = (id: string, row: Row | null, was?: Row | null) =>
    row
      ? [
          {
            ...row,
            id,
            was,
            page: undefined,
            text: t(`consoleReports.${id}`, { n: number(rowCount - rows.length), currency }),
          },
        ]
      : []
  const lines = [
    ...rows.map((row) => ({
      ...row,
      id: `row ${row.key} ${row.name}`,
      was: earlierRows.get(row.key ?? row.name),
      page: hasPage(row) ? PAGES[props.by] : undefined,
      text: nameOf(row),
    })),
    ...sum('others', others),
    ...sum('unassigned', unassigned, before?.unassigned),
    ...sum('total', total, before?.total),
  ]
  const counts = (['orders', 'units'] as const).filter((name) => rows.some((row) => row[name] !== null))
  const columns = [
    { id: 'name', header: t(`consoleReports.by.${props.by}.column`) },
    ...counts.map((id) => ({ id, header: t(`consoleReports.${id}`), numeric: true, class: 'max-sm:hidden' })),
    ...AMOUNTS.map((id) => ({
      id,
      header: t(`consoleBooks.summary.lines.${id}`),
      numeric: true,
      class: 'max-xl:hidden',
    })),
    { id: 'netSales', header: t('consoleBooks.summary.lines.netSales'), numeric: true },
    { id: 'share', header: t('consoleReports.share'), numeric: true, class: 'max-sm:hidden' },
    ...(props.dates.earlier && !isOverTime
      ? [{ id: 'change', header: t('consoleReports.change'), numeric: true }]
      : []),
  ]
  const earlierTimes = earlier.value && (before?.rows ?? [])
  return { currency, rows, earlierTimes, lines, counts, columns, total: netOf(total), hasMore: others !== null }
}
const tables = computed(() => current.value?.salesBreakdown.map(tableOf))
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="retry" />
  <LoadingLines v-else-if="!tables" :count="8" />
  <p v-else-if="tables.length === 0" class="py-6 font-semibold text-highlighted">
    {{ $t('consoleBooks.summary.empty') }}
  </p>
  <div v-else class="space-y-8 text-sm">
    <div v-for="{ currency, rows, earlierTimes, lines, counts, columns, total, hasMore } in tables" :key="currency">
      <h2 v-if="tables.length > 1" class="font-semibold text-highlighted">
        {{ $t('consoleReports.salesIn', { currency }) }}
      </h2>
      <SalesChart v-if="isOverTime" :dates :currency :rows :earlier-rows="earlierTimes" class="mb-4" />
      <DataTable
        :rows="lines"
        :columns="columns"
        :label="$t('consoleReports.salesIn', { currency })"
        class="[&_tbody_tr:last-child]:font-semibold"
      >
        <template #name="{ row }">
          <div class="min-w-28 whitespace-normal wrap-anywhere">
            <ConsoleLink
              v-if="row.page"
              :to="{ name: row.page, params: { id: row.key } }"
              :lang="catalogLanguage"
              class="font-medium text-highlighted hover:underline"
            >
              {{ row.text }}
            </ConsoleLink>
            <template v-else>{{ row.text }}</template>
            <p v-if="row.sku" class="text-xs text-muted">{{ row.sku }}</p>
            <p v-if="row.id === 'unassigned'" class="text-xs text-muted">{{ $t('consoleReports.unassignedText') }}</p>
          </div>
        </template>
        <template v-for="name in counts" :key="name" #[name]="{ row }">
          {{ row[name] === null ? '–' : number(row[name] ?? 0) }}
        </template>
        <template v-for="name in AMOUNTS" :key="name" #[name]="{ row }">{{ money(row[name]) }}</template>
        <template #netSales="{ row }">{{ money(row.netSales) }}</template>
        <template #share="{ row }">{{ total > 0 ? percent(netOf(row) / total) : '–' }}</template>
        <template #change="{ row }"><ChangeText :now="netOf(row)" :earlier="netOf(row.was)" /></template>
      </DataTable>
      <UButton
        v-if="hasMore && first < MAX_ROWS"
        variant="link"
        :loading="fetching"
        @click="first = Math.min(first * 5, MAX_ROWS)"
      >
        {{ $t('consoleReports.more') }}
      </UButton>
    </div>
    <p class="max-w-prose text-muted">{{ $t(`consoleReports.by.${by}.text`) }}</p>
  </div>
</template>
