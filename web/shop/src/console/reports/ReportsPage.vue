<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useBookDownload } from '../books/useBookDownload'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import PageHead from '../parts/layout/PageHead.vue'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import { useFilters } from '../parts/lists/useFilters'
import { timeUnitOf } from './dateRange'
import DateRangePicker from './DateRangePicker.vue'
import SalesTable from './SalesTable.vue'
import { RANGE_FILTERS, keyOf, useDateRange } from './useDateRange'

const DIMENSIONS = [
  'PRODUCT',
  'VARIANT',
  'TIME',
  'CATEGORY',
  'COUNTRY',
  'DISCOUNT',
  'PAYMENT_METHOD',
  'CUSTOMER_TYPE',
] as const
const slugOf = (dimension: string) => dimension.toLowerCase().replace('_', '-')

const { t } = useI18n()
const dates = useDateRange('last30')
const { filters, withChanges } = useFilters('by', ...RANGE_FILTERS)
const { start, pending, failureText } = useBookDownload()

const tab = computed(() => DIMENSIONS.find((dimension) => slugOf(dimension) === filters.value.by) ?? 'PRODUCT')
const by = computed(() => (tab.value === 'TIME' ? timeUnitOf(dates.period) : tab.value))
const tabs = computed(() =>
  DIMENSIONS.map((value) => ({
    value,
    text: t(`consoleReports.by.${value}.tab`),
    to: withChanges({ by: slugOf(value) }),
  })),
)
</script>

<template>
  <PageHead :title="$t('consoleReports.title')" :text="$t('consoleReports.text')" class="max-sm:[&>p]:sr-only">
    <SecondaryButton
      icon="i-lucide-download"
      :loading="pending !== null"
      :disabled="dates.problem !== null"
      @click="start({ name: `sales-by-${slugOf(by)}`, type: 'csv' }, dates.period)"
    >
      {{ $t('console.export.action') }}
    </SecondaryButton>
  </PageHead>
  <p v-if="failureText" role="alert" class="mb-4 text-sm text-error">{{ failureText }}</p>
  <DateRangePicker :dates="dates" compares class="mb-4" />
  <FilterTabs :tabs="tabs" :current="tab" :label="$t('consoleReports.tabs')" class="mb-4" />
  <SalesTable v-if="!dates.problem" :key="by + keyOf(dates)" :by="by" :dates="dates" />
</template>
