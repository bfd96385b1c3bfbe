<script setup lang="ts">
import PageHead from '../../parts/layout/PageHead.vue'
import { useFilters } from '../../parts/lists/useFilters'
import ColumnMenu from '../../stock/grid/ColumnMenu.vue'
import { useGrid } from '../../stock/grid/useGrid'
import VariantGrid from '../../stock/grid/VariantGrid.vue'
import { filterOf } from '../productFilter'
import ProductFilters from '../ProductFilters.vue'

/** The grid of the Stock page, for the products that were selected in the list. */
const { filters, paging } = useFilters('q', 'status', 'category', 'stock', 'ids')
const grid = useGrid('bulkEdit', ['price', 'compareAtPrice', 'cost', 'weightGrams', 'onHand'], () => ({
  groupIds: [...new Set(filters.value.ids.split(',').filter(Boolean))],
  filter: filterOf(filters.value),
  after: paging.after,
}))
</script>

<template>
  <PageHead
    :title="$t('consoleStock.grid.title')"
    :up="{ to: { name: 'console-products' }, text: $t('console.products') }"
  >
    <ColumnMenu :grid="grid" />
  </PageHead>
  <ProductFilters v-if="!filters.ids" />
  <VariantGrid :grid="grid" :paging="paging" />
</template>
