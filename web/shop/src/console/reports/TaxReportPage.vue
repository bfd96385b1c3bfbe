<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { ResultOf } from '@/graphql/tada'
import MoneyText from '@/ui/MoneyText.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { save } from '../parts/files/download'
import ListPage from '../parts/lists/ListPage.vue'
import { usePercentText } from '../parts/values/usePercentText'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { TaxReportQuery } from '../taxes/documents'
import { useTaxNames } from '../taxes/useTaxNames'
import DateRangePicker from './DateRangePicker.vue'
import { useDateRange } from './useDateRange'

/** The tax of a period by country, region and rate. The period defaults to the current month. */
type Row = ResultOf<typeof TaxReportQuery>['taxReport']['rows'][number]

const EVERY_MS = 300_000

const { t } = useI18n()
const percentText = usePercentText()
const { countryOf } = useTaxNames()
const dates = useDateRange('thisMonth')

const period = computed(() => dates.period)
const isInvalid = computed(() => dates.problem !== null)
const { data, error, fetching, isCurrent, refresh } = usePolledQuery(
  { query: TaxReportQuery, variables: period, pause: isInvalid },
  EVERY_MS,
)
const report = computed(() => (isCurrent.value && !isInvalid.value ? data.value?.taxReport : undefined))

const columns = computed(() => [
  { id: 'place', header: t('consoleTaxes.place') },
  { id: 'percent', header: t('consoleTaxes.rate'), numeric: true },
  { id: 'orders', header: t('consoleTaxes.report.orders'), numeric: true, class: 'max-sm:hidden' },
  { id: 'net', header: t('consoleTaxes.report.net'), numeric: true },
  { id: 'tax', header: t('consoleTaxes.report.tax'), numeric: true },
  { id: 'gross', header: t('consoleTaxes.report.gross'), numeric: true, class: 'max-sm:hidden' },
])

const keyOf = (row: Row) =>
  [row.net.currencyCode, row.countryCode, row.regionCode, row.percent, row.categoryCode, row.name].join()
const placeOf = ({ countryCode, regionCode }: Row) =>
  [countryCode ? countryOf(countryCode) : t('consoleTaxes.report.unknown'), regionCode].filter(Boolean).join(', ')

function download() {
  if (report.value) save(`tax-report-${period.value.from}-${period.value.to}.csv`, 'text/csv', report.value.csv)
}
</script>

<template>
  <PageHead :title="$t('consoleReports.tax')" :text="$t('consoleTaxes.report.text')">
    <SecondaryButton icon="i-lucide-download" :disabled="!report" @click="download">
      {{ $t('console.export.action') }}
    </SecondaryButton>
  </PageHead>
  <DateRangePicker :dates="dates" class="mb-4" />
  <ListPage
    v-if="!isInvalid"
    :list="{ rows: report?.rows ?? [], error, fetching, refresh }"
    :columns="columns"
    :label="$t('consoleReports.tax')"
    :row-key="keyOf"
    :empty="{ title: $t('consoleTaxes.report.empty') }"
  >
    <template #place="{ row }">
      <span class="font-medium whitespace-normal text-highlighted">{{ placeOf(row) }}</span>
    </template>
    <template #percent="{ row }">
      {{ row.percent === null ? $t('consoleTaxes.report.unknown') : percentText(row.percent) }}
      <span v-if="row.name" class="block text-muted">{{ row.name }}</span>
      <span v-if="row.categoryCode === 'K' || row.categoryCode === 'AE'" class="block text-muted">
        {{ $t(`consoleTaxes.categories.${row.categoryCode}`) }}
      </span>
      <span v-else-if="row.category && row.category !== 'STANDARD'" class="block text-muted">
        {{ $t(`consoleTaxes.categories.${row.category}`) }}
      </span>
    </template>
    <template #orders="{ row }">{{ row.orders }}</template>
    <template #net="{ row }">
      <MoneyText :value="row.net" />
      <span v-if="row.taxable && row.taxable.amount !== row.net.amount" class="block text-muted">
        {{ $t('consoleTaxes.report.taxable') }}
        <MoneyText :value="row.taxable" />
      </span>
    </template>
    <template #tax="{ row }"><MoneyText :value="row.tax" /></template>
    <template #gross="{ row }"><MoneyText :value="row.gross" /></template>
  </ListPage>
</template>
