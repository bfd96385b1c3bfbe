<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import ImportedMatches from '../importedOrders/ImportedMatches.vue'
import { useImportedOrders } from '../importedOrders/useImportedOrders'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import BulkActions from './bulk/BulkActions.vue'
import { useSelection } from './bulk/useSelection'
import { FILTER_NAMES } from './orderFilter'
import type { OrderFilter } from './orderFilter'
import OrderTable from './OrderTable.vue'
import { useOrders } from './useOrders'

/** A page of the filtered orders. */
const props = defineProps<{ filter: OrderFilter }>()
const emit = defineEmits<{ shipped: [] }>()
const { t } = useI18n()
const { filters, paging } = useFilters(...FILTER_NAMES)

const PER_PAGE = 25

const list = useOrders(() => ({ first: PER_PAGE, after: paging.after, ...props.filter }))
const isFiltered = computed(() => FILTER_NAMES.some((name) => name !== 'q' && filters.value[name]))
const imported = useImportedOrders(() =>
  filters.value.q && !isFiltered.value ? { first: 10, q: filters.value.q } : null,
)
const chosen = useSelection(() => props.filter)

const emptyText = computed(() => {
  if (isFiltered.value) return t('consoleOrders.filteredOut')
  return filters.value.q ? t('consoleOrders.foundNothing') : undefined
})

function afterShipping() {
  chosen.value = []
  void list.refresh()
  emit('shipped')
}
defineExpose({ afterShipping })
</script>

<template>
  <div>
    <ListPage
      v-if="list.error || list.rows.length > 0 || imported.orders.value.length === 0"
      :list="list"
      :paging="paging"
    >
      <template #table>
        <OrderTable
          v-model:chosen="chosen"
          :orders="list.rows"
          :fetching="list.fetching"
          :empty-text="emptyText"
          :is-for-packing="filter.view === 'TO_SHIP'"
        />
      </template>
    </ListPage>
    <ImportedMatches :list="imported" class="mt-8" />
    <BulkActions
      :key="JSON.stringify(filter)"
      v-model="chosen"
      :filter="filter"
      :has-pages="Boolean(paging.after || list.next)"
      @tagged="list.refresh"
      @shipped="afterShipping"
    />
  </div>
</template>
