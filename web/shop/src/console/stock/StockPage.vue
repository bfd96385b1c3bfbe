<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import ActionErrors from '@/ui/ActionErrors.vue'
import SelectField from '@/ui/SelectField.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import type { RareActions } from '../parts/buttons/rareActions'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import PageHead from '../parts/layout/PageHead.vue'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import { filterOf } from '../products/productFilter'
import { LowStockQuery } from './documents'
import ColumnMenu from './grid/ColumnMenu.vue'
import { TOTALS, useGrid } from './grid/useGrid'
import VariantGrid from './grid/VariantGrid.vue'
import LocationDialog from './LocationDialog.vue'
import ScanField from './ScanField.vue'
import TransferDialog from './TransferDialog.vue'
import { useLocations } from './useLocations'
import { useStockExport } from './useStock'

const { t } = useI18n()
const { can } = useSession()
const { filters, paging, tabsOf, change, typed } = useFilters('q', 'stock', 'location')
const { locations, hasSeveral, options } = useLocations()
const location = computed(() => locations.value.find(({ id }) => id === filters.value.location) ?? locations.value[0])
const source = () => ({ filter: filterOf({ ...filters.value, category: '', status: '' }), after: paging.after })
const grid = useGrid('stock', TOTALS, source, () => filters.value.location)
const low = useFreshQuery({ query: LowStockQuery })
const lowCount = computed(() => {
  const found = low.data.value?.products
  return found?.totalCount ? ` (${found.totalCount}${found.totalCountIsExact ? '' : '+'})` : ''
})
const textOf = (stock: string) =>
  t(stock ? `consoleStock.filters.${stock}` : 'console.all') + (stock === 'low' ? lowCount.value : '')
const file = useStockExport()
const dialog = ref<'transfer' | 'location' | null>(null)

const more = computed((): RareActions => [
  { label: t('consoleStock.incoming'), icon: 'i-lucide-truck', to: { name: 'console-stock-incoming' } },
  can('CATALOGUE_WRITE') &&
    hasSeveral.value && {
      label: t('consoleStock.transfer.action'),
      icon: 'i-lucide-arrow-right-left',
      onSelect: () => (dialog.value = 'transfer'),
    },
  hasSeveral.value && {
    label: t('consoleStock.locations.title'),
    icon: 'i-lucide-map-pin',
    to: { name: 'console-stock-locations' },
  },
  can('CATALOGUE_WRITE') &&
    !hasSeveral.value && {
      label: t('consoleStock.locations.add'),
      icon: 'i-lucide-map-pin',
      onSelect: () => (dialog.value = 'location'),
    },
  can('CATALOGUE_WRITE') && {
    label: t('consoleStock.count.import'),
    icon: 'i-lucide-upload',
    to: { name: 'console-import', query: { for: 'count' } },
  },
  {
    label: t('console.export.action'),
    icon: 'i-lucide-download',
    onSelect: file.download,
    disabled: file.pending.value || grid.list.rows.some(({ stock }) => stock?.complete === false),
  },
])
</script>

<template>
  <PageHead :title="$t('consoleStock.title')" :more="more">
    <p role="status" class="text-sm text-muted empty:sr-only">
      {{ file.pending.value ? $t('console.export.progress', { n: file.count.value }) : '' }}
    </p>
    <QuietButton v-if="file.pending.value" icon="i-lucide-x" @click="file.cancel()">
      {{ $t('console.export.cancel') }}
    </QuietButton>
    <ColumnMenu :grid="grid" />
  </PageHead>
  <ActionErrors domain="console" :errors="[]" :fault="file.fault.value" class="mb-4" />
  <FilterTabs
    :tabs="tabsOf('stock', ['', 'low', 'out'], textOf)"
    :current="filters.stock"
    :label="$t('consoleStock.filters.label')"
  />
  <div class="my-3 flex flex-wrap items-center gap-x-3 gap-y-2">
    <SearchBox v-model="typed.q" :label="$t('consoleStock.search')" class="w-full sm:w-80" />
    <SelectField
      v-if="hasSeveral"
      label-hidden
      class="max-w-[45%]"
      :model-value="filters.location"
      :label="$t('consoleStock.location')"
      :options="[{ value: '', text: $t('consoleStock.allLocations') }, ...options]"
      @update:model-value="change({ location: $event, after: filters.after })"
    />
    <ScanField
      v-if="location && (!hasSeveral || filters.location) && can('CATALOGUE_WRITE')"
      :edits="grid.edits"
      :location-id="location.id"
      :place="hasSeveral ? location.name : ''"
    />
  </div>
  <p v-if="hasSeveral && !filters.location && can('CATALOGUE_WRITE')" class="mb-2 text-sm text-muted">
    {{ $t('consoleStock.chooseLocation') }}
  </p>
  <VariantGrid :grid="grid" :paging="paging" @saved="low.refresh" />
  <p class="max-w-prose text-sm text-muted">
    {{ $t('consoleStock.text') }} {{ hasSeveral ? $t('consoleStock.totals') : '' }}
  </p>
  <TransferDialog
    v-if="dialog === 'transfer' && location"
    :from-id="location.id"
    @done="grid.list.refresh"
    @close="dialog = null"
  />
  <LocationDialog v-if="dialog === 'location'" @close="dialog = null" />
</template>
