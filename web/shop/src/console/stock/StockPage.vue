<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useSession } from '@/account/useSession'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import SelectField from '@/ui/SelectField.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import PageHead from '../parts/layout/PageHead.vue'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import ListPage from '../parts/lists/ListPage.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import { filterOf } from '../products/productFilter'
import CountReview from './CountReview.vue'
import { LowStockQuery } from './documents'
import LocationDialog from './LocationDialog.vue'
import ScanField from './ScanField.vue'
import ShortOrders from './ShortOrders.vue'
import StockTable from './StockTable.vue'
import TransferDialog from './TransferDialog.vue'
import { useCount } from './useCount'
import { useLocations } from './useLocations'
import { useStockExport, useStockList } from './useStock'

const { t } = useI18n()
const toast = useToast()
const { can } = useSession()
const { filters, paging, tabsOf, change, typed } = useFilters('q', 'stock', 'location')
const { locations, hasSeveral, options, error: locationsError, refresh: refreshLocations } = useLocations()
const location = computed(() => locations.value.find(({ id }) => id === filters.value.location) ?? locations.value[0])
const list = useStockList(() => ({
  first: 50,
  after: paging.after,
  filter: { ...filterOf({ ...filters.value, category: '', status: '' }), grouped: false },
  sort: filters.value.q ? null : 'NAME',
  locationId: hasSeveral.value ? location.value?.id : null,
}))
const low = useFreshQuery({ query: LowStockQuery })
const lowCount = computed(() => {
  const found = low.data.value?.products
  return found?.totalCount ? ` (${found.totalCount}${found.totalCountIsExact ? '' : '+'})` : ''
})
const textOf = (stock: string) =>
  t(stock ? `consoleStock.filters.${stock}` : 'console.all') + (stock === 'low' ? lowCount.value : '')
const isIncomplete = computed(() => list.rows.some(({ stock }) => stock?.complete === false))
const file = useStockExport()
const dialog = ref<'review' | 'transfer' | 'location' | null>(null)

const count = useCount()
const mayDiscard = useLeaveWarning(() => count.entries.value.length > 0)

async function save(reason: string) {
  if (await count.save(reason)) toast.add({ title: t('consoleStock.count.saved'), icon: 'i-lucide-check' })
  // Short orders are named at the top.
  if (count.shortages.size > 0) window.scrollTo(0, 0)
  void low.refresh()
  await list.refresh()
}
</script>

<template>
  <PageHead :title="$t('consoleStock.title')" :text="$t('consoleStock.text')">
    <p role="status" class="text-sm text-muted empty:sr-only">
      {{ file.pending.value ? $t('console.export.progress', { n: file.count.value }) : '' }}
    </p>
    <QuietButton
      :icon="file.pending.value ? 'i-lucide-x' : 'i-lucide-download'"
      :disabled="isIncomplete"
      @click="file.pending.value ? file.cancel() : file.download()"
    >
      {{ $t(file.pending.value ? 'console.export.cancel' : 'console.export.action') }}
    </QuietButton>
    <QuietButton
      v-if="can('CATALOGUE_WRITE')"
      icon="i-lucide-upload"
      :to="{ name: 'console-import', query: { for: 'count' } }"
    >
      {{ $t('consoleStock.count.import') }}
    </QuietButton>
    <QuietButton icon="i-lucide-truck" :to="{ name: 'console-stock-incoming' }">
      {{ $t('consoleStock.incoming') }}
    </QuietButton>
    <QuietButton v-if="hasSeveral" icon="i-lucide-map-pin" :to="{ name: 'console-stock-locations' }">
      {{ $t('consoleStock.locations.title') }}
    </QuietButton>
    <QuietButton
      v-if="location && can('CATALOGUE_WRITE')"
      :icon="hasSeveral ? 'i-lucide-arrow-right-left' : 'i-lucide-map-pin'"
      @click="dialog = hasSeveral ? 'transfer' : 'location'"
    >
      {{ $t(hasSeveral ? 'consoleStock.transfer.action' : 'consoleStock.locations.add') }}
    </QuietButton>
  </PageHead>
  <div role="status" class="space-y-3 not-empty:mb-4">
    <p v-if="isIncomplete" class="text-sm text-warning">{{ $t('console.errors.STOCK_NOT_READY') }}</p>
    <ShortOrders
      v-for="[id, { name, orders }] in count.shortages"
      :key="id"
      :title="$t('consoleStock.short.of', { name })"
      :orders="orders"
    />
  </div>
  <ActionErrors domain="console" :errors="[]" :fault="file.fault.value" class="mb-4" />
  <FilterTabs
    :tabs="tabsOf('stock', ['', 'low', 'out'], textOf)"
    :current="filters.stock"
    :label="$t('consoleStock.filters.label')"
  />
  <div class="my-4 grid items-center gap-3 sm:flex sm:flex-wrap">
    <SearchBox v-model="typed.q" :label="$t('consoleStock.search')" class="sm:w-80" />
    <template v-if="location && hasSeveral">
      <SelectField
        label-hidden
        :model-value="location.id"
        :label="$t('consoleStock.location')"
        :options="options"
        @update:model-value="change({ location: $event, after: filters.after })"
      />
      <p class="text-sm text-muted">{{ $t('consoleStock.perLocation') }}</p>
    </template>
  </div>
  <ScanField v-if="location && can('CATALOGUE_WRITE')" :count="count" :location-id="location.id" />
  <FaultNotice v-if="locationsError && !location" :fault="locationsError" @retry="refreshLocations" />
  <ListPage v-else :list="list" :paging="paging">
    <template #table>
      <StockTable
        :variants="location ? list.rows : []"
        :location-id="location?.id ?? ''"
        :count="count"
        :fetching="list.fetching || !location"
      />
    </template>
  </ListPage>
  <div
    v-if="count.entries.value.length > 0"
    class="sticky bottom-0 z-10 mt-4 flex flex-wrap items-center gap-3 border-t border-default bg-default py-3"
  >
    <UButton @click="dialog = 'review'">{{ $t('consoleStock.count.review') }}</UButton>
    <QuietButton @click="mayDiscard() && count.discard()">{{ $t('consoleProducts.discard') }}</QuietButton>
    <p class="text-sm text-muted">{{ $t('consoleStock.count.unsaved', count.entries.value.length) }}</p>
  </div>
  <CountReview v-if="dialog === 'review'" :count="count" @save="save" @close="dialog = null" />
  <TransferDialog
    v-if="dialog === 'transfer' && location"
    :from-id="location.id"
    @done="list.refresh"
    @close="dialog = null"
  />
  <LocationDialog v-if="dialog === 'location'" @close="dialog = null" />
</template>
