<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import CategorySelect from './CategorySelect.vue'
import { useCategoryTree } from './useProducts'

const { t } = useI18n()
const { filters, withChanges, change, retype } = useFilters('q', 'status', 'category', 'stock', 'sort')
const { categories } = useCategoryTree()

const tabs = computed(() =>
  ['', 'active', 'draft'].map((status) => ({
    value: status,
    text: status ? t(`consoleProducts.statuses.${status}`) : t('console.all'),
    to: withChanges({ status }),
  })),
)
const stockOptions = computed(() =>
  ['', 'in', 'low', 'out'].map((value) => ({
    value,
    text: t(`consoleProducts.stockFilter.${value || 'any'}`),
  })),
)
</script>

<template>
  <FilterTabs :tabs="tabs" :current="filters.status" :label="$t('consoleProducts.fields.status')" />
  <div class="my-4 grid grid-cols-2 gap-3 sm:flex sm:flex-wrap">
    <SearchBox
      :model-value="filters.q"
      :label="$t('consoleProducts.search')"
      class="col-span-2 sm:w-80"
      @update:model-value="retype({ q: $event, sort: '' })"
    />
    <CategorySelect
      label-hidden
      class="sm:max-w-64"
      :model-value="filters.category"
      :categories="categories"
      :label="$t('consoleProducts.category')"
      :none="$t('consoleProducts.everyCategory')"
      @update:model-value="change({ category: $event })"
    />
    <SelectField
      label-hidden
      :model-value="filters.stock"
      :label="$t('consoleProducts.stock.title')"
      :options="stockOptions"
      @update:model-value="change({ stock: $event })"
    />
  </div>
</template>
