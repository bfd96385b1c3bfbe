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
const { filters, tabsOf, retype, picked } = useFilters('q', 'status', 'category', 'stock', 'sort')
const { categories } = useCategoryTree()

const tabs = computed(() =>
  tabsOf('status', ['', 'active', 'draft'], (status) =>
    t(status ? `consoleProducts.statuses.${status}` : 'console.all'),
  ),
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
      v-model="picked.category"
      label-hidden
      class="sm:max-w-64"
      :categories="categories"
      :label="$t('consoleProducts.category')"
      :none="$t('consoleProducts.everyCategory')"
    />
    <SelectField
      v-model="picked.stock"
      label-hidden
      :label="$t('consoleProducts.stock.title')"
      :options="stockOptions"
    />
  </div>
</template>
