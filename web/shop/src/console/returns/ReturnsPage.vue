<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import FaultNotice from '@/ui/FaultNotice.vue'
import DataTable from '../parts/lists/DataTable.vue'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import PageHead from '../parts/layout/PageHead.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import TimeText from '../parts/time/TimeText.vue'
import { useFilters } from '../parts/lists/useFilters'
import ReturnStatusTag from './ReturnStatusTag.vue'
import { RETURN_STATUSES, wantedNames } from './steps'
import type { ConsoleReturn } from './steps'
import { useReturns } from './useReturns'

const { t } = useI18n()
const catalogLanguage = useCatalogLanguage()
const { filters, paging, withChanges } = useFilters('status')
const status = computed(() => RETURN_STATUSES.find((known) => known === filters.value.status) ?? null)
const { returns, next, error, fetching, retry } = useReturns(() => ({
  status: status.value,
  after: paging.after,
}))

const tabs = computed(() =>
  ['', ...RETURN_STATUSES].map((value) => ({
    value,
    text: value ? t(`consoleReturns.status.${value}`) : t('console.all'),
    to: withChanges({ status: value }),
  })),
)
const columns = computed(() =>
  [
    { id: 'number' },
    { id: 'status' },
    { id: 'reason' },
    { id: 'items', class: 'max-md:hidden w-full' },
    { id: 'created', class: 'max-sm:hidden', numeric: true },
  ].map((column) => ({ ...column, header: t(`consoleReturns.columns.${column.id}`) })),
)
const keyOf = ({ id }: ConsoleReturn) => id
const summary = ({ items }: ConsoleReturn) => items.map(({ quantity, name }) => `${quantity} × ${name}`).join(', ')
</script>

<template>
  <PageHead :title="$t('consoleReturns.title')" :text="$t('consoleReturns.lead')" />
  <FilterTabs :tabs="tabs" :current="status ?? ''" :label="$t('consoleReturns.columns.status')" class="mb-4" />
  <FaultNotice v-if="error" :fault="error" @retry="retry" />
  <template v-else>
    <DataTable
      :rows="returns"
      :columns="columns"
      :label="$t('consoleReturns.title')"
      :row-key="keyOf"
      :fetching="fetching"
      :empty="{ title: $t('consoleReturns.empty') }"
    >
      <template #number="{ row }">
        <RouterLink
          :to="{ name: 'console-order', params: { id: row.orderId } }"
          class="font-mono text-[0.8125rem] font-medium whitespace-nowrap text-highlighted after:absolute after:inset-0 hover:underline"
        >
          {{ row.number }}
        </RouterLink>
      </template>
      <template #status="{ row }"><ReturnStatusTag :status="row.status" /></template>
      <template #reason="{ row }">
        {{ $t(`consoleReturns.reasons.${row.reason}`) }}
        <span v-if="wantedNames(row)" class="block text-muted">{{ $t('consoleReturns.exchange.requested') }}</span>
      </template>
      <template #items="{ row }">
        <span v-if="row.items.length > 0" :lang="catalogLanguage" class="block max-w-[24rem] truncate text-toned">
          {{ summary(row) }}
        </span>
        <span v-else class="text-muted">{{ $t('consoleReturns.noItems') }}</span>
      </template>
      <template #created="{ row }"><TimeText :at="row.createdAt" class="text-muted" /></template>
    </DataTable>
    <PageTurner :paging="paging" :next="next" />
  </template>
</template>
