<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import ListPage from '../parts/lists/ListPage.vue'
import RowLink from '../parts/lists/RowLink.vue'
import { useList } from '../parts/lists/useList'
import TimeText from '../parts/time/TimeText.vue'
import { useFilters } from '../parts/lists/useFilters'
import { ReturnsQuery } from './documents'
import ReturnStatusTag from './ReturnStatusTag.vue'
import { RETURN_STATUSES, wantedNames } from './steps'
import type { ConsoleReturn } from './steps'

const EVERY_MS = 10_000

const { t } = useI18n()
const catalogLanguage = useCatalogLanguage()
const { filters, paging, tabsOf } = useFilters('status')
const status = computed(() => RETURN_STATUSES.find((known) => known === filters.value.status) ?? null)
const variables = () => ({ status: status.value, after: paging.after })
const list = useList(usePolledQuery({ query: ReturnsQuery, variables }, EVERY_MS), (data) => data.returns)

const tabs = computed(() =>
  tabsOf('status', ['', ...RETURN_STATUSES], (value) => t(value ? `consoleReturns.status.${value}` : 'console.all')),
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
const summary = ({ items }: ConsoleReturn) => items.map(({ quantity, name }) => `${quantity} × ${name}`).join(', ')
</script>

<template>
  <ListPage
    :title="$t('consoleReturns.title')"
    :text="$t('consoleReturns.lead')"
    :list="list"
    :paging="paging"
    :columns="columns"
    :empty="{ title: $t('consoleReturns.empty') }"
  >
    <template #above>
      <FilterTabs :tabs="tabs" :current="status ?? ''" :label="$t('consoleReturns.columns.status')" class="mb-4" />
    </template>
    <template #number="{ row }">
      <RowLink :to="{ name: 'console-order', params: { id: row.orderId } }" code>
        {{ row.number }}
      </RowLink>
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
  </ListPage>
</template>
