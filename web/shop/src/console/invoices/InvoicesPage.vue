<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useDownload } from '@/app/download'
import type { ResultOf } from '@/graphql/tada'
import { isZero } from '@/ui/money'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import ListPage from '../parts/lists/ListPage.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useList } from '../parts/lists/useList'
import { isDay } from '../reports/dateRange'
import DateRangePicker from '../reports/DateRangePicker.vue'
import { RANGE_FILTERS, useDateRange } from '../reports/useDateRange'
import { InvoicesQuery } from './documents'

type Row = ResultOf<typeof InvoicesQuery>['invoices']['edges'][number]['node']

const EVERY_MS = 10_000
const AMOUNTS = ['net', 'tax', 'total'] as const

const { can } = useSession()
const { t } = useI18n()
const { formatDate } = useFormat()
const { download, pending, failure } = useDownload()
const { filters, paging, typed } = useFilters('q', ...RANGE_FILTERS)
const dates = useDateRange('all')

// A date field also reports years of five or six digits, which the API rejects.
const dayOf = (text: string) => (isDay(text) ? text : null)
const variables = computed(() => {
  const { from, to } = dates.period
  return { search: filters.value.q || null, from: dayOf(from), to: dayOf(to), after: paging.after }
})
const query = usePolledQuery({ query: InvoicesQuery, variables }, EVERY_MS)
const list = useList(query, (data) => data.invoices)
const isFiltered = computed(() => Object.values(variables.value).some(Boolean))

const columns = computed(() =>
  ['number', 'date', 'order', 'buyer', ...AMOUNTS, 'files'].map((id) => ({
    id,
    header: t(`consoleInvoices.columns.${id}`),
    numeric: AMOUNTS.some((name) => name === id),
  })),
)

/** A credit note states positive amounts. In a list beside invoices they are deductions. */
function signed(row: Row, name: (typeof AMOUNTS)[number]) {
  const { amount, currencyCode } = row[name]
  return { amount: row.kind === 'CREDIT_NOTE' && !isZero(amount) ? `-${amount}` : amount, currencyCode }
}

const filesOf = ({ number, pdfUrl, xmlUrl }: Row) => [
  { format: 'PDF', path: pdfUrl, name: `${number}.pdf` },
  ...(xmlUrl ? [{ format: 'XML', path: xmlUrl, name: `${number}.xml` }] : []),
]
</script>

<template>
  <ListPage
    :title="$t('consoleInvoices.title')"
    :text="$t('consoleInvoices.lead')"
    :list="list"
    :paging="paging"
    :columns="columns"
    :empty="{ title: $t(isFiltered ? 'consoleInvoices.noResults' : 'consoleInvoices.empty') }"
  >
    <template #buttons>
      <SecondaryButton v-if="can('SETTINGS_READ')" to="/console/settings/invoices">
        {{ $t('consoleInvoices.settings') }}
      </SecondaryButton>
    </template>
    <template #above>
      <p
        v-if="query.data.value?.shop.invoices.active === false"
        class="mb-4 border-l-2 border-warning py-1 pl-4 text-sm"
      >
        {{ $t('consoleInvoices.inactive') }}
      </p>
      <div class="mb-4 flex flex-wrap items-center gap-3">
        <SearchBox v-model="typed.q" :label="$t('consoleInvoices.search')" class="w-full sm:w-72" />
        <DateRangePicker :dates="dates" />
      </div>
      <p v-if="failure" role="alert" class="mb-4 text-sm text-error">
        {{ $t('consoleInvoices.failed') }}
        <span lang="en">{{ failure.detail }}</span>
      </p>
    </template>
    <template #number="{ row }">
      <span class="block font-medium text-highlighted">{{ row.number }}</span>
      <span v-if="row.correctsNumber" class="block text-muted">
        {{ $t(`consoleInvoices.corrects.${row.kind}`, { number: row.correctsNumber }) }}
      </span>
    </template>
    <template #date="{ row }">{{ formatDate(row.issuedOn, { dateStyle: 'medium', timeZone: 'UTC' }) }}</template>
    <template #order="{ row }">
      <RouterLink
        :to="{ name: 'console-order', params: { id: row.orderId } }"
        class="font-medium text-primary hover:underline"
      >
        {{ row.orderNumber }}
      </RouterLink>
    </template>
    <template #buyer="{ row }">
      <span class="block max-w-56 truncate" :title="row.buyerName">{{ row.buyerName }}</span>
    </template>
    <template #net="{ row }"><MoneyText :value="signed(row, 'net')" /></template>
    <template #tax="{ row }"><MoneyText :value="signed(row, 'tax')" /></template>
    <template #total="{ row }"><MoneyText :value="signed(row, 'total')" /></template>
    <template #files="{ row }">
      <div class="flex gap-2">
        <SecondaryButton
          v-for="{ format, path, name } in filesOf(row)"
          :key="format"
          size="sm"
          :aria-label="$t('consoleInvoices.download', { format, number: row.number })"
          :loading="pending === path"
          :disabled="pending !== null"
          @click="download(path, name)"
        >
          {{ format }}
        </SecondaryButton>
      </div>
    </template>
  </ListPage>
</template>
