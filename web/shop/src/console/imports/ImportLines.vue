<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/ui/useFormat'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import ShortOrder from './ShortOrder.vue'
import { ImportLinesQuery } from './documents'
import type { LineKind, Summary } from './documents'
import { isCount } from './jobs'

/** The lines of a preview or report, one tab per kind. Those that need attention come first. */
const props = defineProps<{ id: string; summary: Summary }>()
const { t } = useI18n()
const { money, number } = useFormat()
const { filters, paging, withChanges } = useFilters('from', 'for', 'import', 'lines')

const tabs = computed(() => {
  const { refused, imagesFailed, notices, skipped, changed, created } = props.summary
  const counts: [LineKind, number][] = [
    ['REFUSED', refused],
    ['IMAGE_FAILED', imagesFailed],
    // The differences of a count are its result.
    ['CHANGED', isCount(props.summary) ? changed : 0],
    ['NOTICE', notices],
    ['SKIPPED', skipped],
    ['CHANGED', isCount(props.summary) ? 0 : changed],
    ['CREATED', created],
  ]
  const tab = ([value, count]: [LineKind, number]) => ({
    value,
    text: `${t(`consoleImports.kinds.${value}`)} (${number(count)})`,
    to: withChanges({ lines: value }),
  })
  return counts.filter(([, count]) => count > 0).map(tab)
})
const kind = computed(
  () => (tabs.value.find(({ value }) => value === filters.value.lines) ?? tabs.value[0])?.value ?? 'CREATED',
)

const { data, error, fetching, refresh } = useFreshQuery({
  query: ImportLinesQuery,
  variables: computed(() => ({ id: props.id, kind: kind.value, after: paging.after })),
  requestPolicy: 'network-only',
})
const page = computed(() => data.value?.productImportLines)
const rows = computed(() => page.value?.items.map((item, index) => ({ ...item, id: String(index) })) ?? [])
const signed = (units: number) => `${units > 0 ? '+' : '−'}${number(Math.abs(units))}`
const hasLines = computed(() => rows.value.some((row) => row.line > 0))
const hasNames = computed(() => rows.value.some((row) => row.sku ?? row.name))
const columns = computed(() => [
  { id: 'line', header: t('consoleImports.lines.line'), numeric: true, class: 'w-0', hidden: !hasLines.value },
  { id: 'variant', header: t(`consoleImports.records.${props.summary.kind}.one`), hidden: !hasNames.value },
  { id: 'details', header: t('consoleImports.lines.details'), class: 'w-full' },
])
</script>

<template>
  <section v-if="tabs.length > 0">
    <FilterTabs :tabs="tabs" :current="kind" :label="$t('consoleImports.lines.title')" />
    <ListPage
      :list="{ rows, next: page?.nextCursor, error, fetching, refresh }"
      :paging="paging"
      :columns="columns"
      :label="$t(`consoleImports.kinds.${kind}`)"
      :empty="{ title: $t('consoleImports.lines.none') }"
    >
      <template #line="{ row }">
        <span class="text-muted">{{ row.line }}</span>
      </template>
      <template #variant="{ row }">
        <p class="font-medium text-highlighted sm:min-w-64">{{ row.name }}</p>
        <p class="font-mono text-xs text-muted">{{ row.sku }}</p>
      </template>
      <template #details="{ row }">
        <div class="min-w-56 whitespace-normal [overflow-wrap:anywhere]">
          <p v-if="row.message" lang="en" :class="{ 'text-error': kind === 'REFUSED' }">{{ row.message }}</p>
          <p v-else-if="row.price && row.changes.length === 0" class="figures">{{ money(row.price) }}</p>
          <p v-for="(change, index) in row.changes" :key="index">
            <span v-if="change.field !== 'setting'" class="text-muted">
              {{ change.locationName ?? $t(`consoleImports.fields.${change.field}`) }}:
            </span>
            {{ kind === 'CREATED' ? change.to : `${change.from || '–'} → ${change.to || '–'}` }}
            <span v-if="change.field === 'on_hand'" class="figures font-medium text-highlighted">
              ({{ signed(Number(change.to) - Number(change.from)) }})
            </span>
          </p>
          <p v-if="row.shortOrderIds.length > 0" class="flex flex-wrap gap-x-3 text-warning">
            {{ $t('consoleStock.short.title') }}:
            <ShortOrder v-for="orderId in row.shortOrderIds" :id="orderId" :key="orderId" />
          </p>
        </div>
      </template>
    </ListPage>
  </section>
</template>
