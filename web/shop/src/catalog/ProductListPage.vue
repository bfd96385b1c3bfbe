<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { usePageTitle } from '@/app/usePageTitle'
import FaultNotice from '@/ui/FaultNotice.vue'
import PageTurns from '@/ui/PageTurns.vue'
import SelectField from '@/ui/SelectField.vue'
import { useFormat } from '@/ui/useFormat'
import ActiveFilters from './ActiveFilters.vue'
import CategoryPath from './CategoryPath.vue'
import { pathTo } from './categoryTree'
import ListFilters from './ListFilters.vue'
import { SORTS } from './listState'
import type { Sort } from './listState'
import { useNamedDepartments } from './namedDepartments'
import PriceNote from './PriceNote.vue'
import ProductGrid from './ProductGrid.vue'
import { FIRST_ROW } from './screen'
import { useCategories, useProducts } from './useCatalog'
import { useDepartmentText } from './useDepartmentText'
import { useListState } from './useListState'

const { t } = useI18n()
const { state, change, pageAt, variables } = useListState()
const { categories, fetching: awaitingCategories } = useCategories()
const { products, pageInfo, facets, total, isTotalExact, error, fetching, retry } = useProducts(variables)
const { number } = useFormat()
const { departmentText, departmentLang } = useDepartmentText()

const path = computed(() => pathTo(categories.value, state.value.category))
const category = computed(() => path.value.at(-1))
/** A category's page uses the category's name as its heading. */
const isDepartment = computed(() => category.value !== undefined && state.value.q === '')
const title = computed(() => {
  if (state.value.q) return t('catalog.list.results', { q: state.value.q })
  return category.value ? departmentText(category.value.name) : t('catalog.list.title')
})
/** A search for "coffee" may mean the whole category. */
const named = useNamedDepartments(categories, () => state.value.q)
const isEmpty = computed(() => !fetching.value && products.value.length === 0)
const sorts = computed(() =>
  SORTS.filter((sort) => sort !== 'RELEVANCE' || state.value.q !== '').map((sort) => ({
    value: sort,
    text: t(`catalog.list.sorts.${sort}`),
  })),
)

usePageTitle(() => title.value)
</script>

<template>
  <div class="page" :class="state.category ? 'pt-2 md:pt-6' : 'pt-10 md:pt-14'">
    <CategoryPath v-if="state.category" :path="isDepartment ? path.slice(0, -1) : path" class="mb-1" />
    <h1
      :lang="isDepartment ? departmentLang(category?.name) : undefined"
      class="text-title font-semibold text-highlighted [overflow-wrap:anywhere]"
    >
      {{ title }}
    </h1>
    <p v-if="isDepartment && category?.description" :lang="departmentLang(category?.description)" class="mt-3 max-w-[52ch] text-lg text-muted">
      {{ departmentText(category?.description) }}
    </p>
    <p v-if="named.length > 0" class="mt-3 flex flex-wrap gap-x-4 text-lg text-muted">
      {{ $t('catalog.list.category') }}
      <RouterLink
        v-for="{ id, name, label } in named"
        :key="id"
        :to="{ name: 'products', query: { category: id } }"
        :lang="departmentLang(name)"
        class="font-medium text-primary underline underline-offset-4"
      >
        {{ label }}
      </RouterLink>
    </p>

    <div class="mt-6 grid grid-cols-1 gap-6 lg:mt-10 lg:grid-cols-[14rem_minmax(0,1fr)] lg:gap-12">
      <ListFilters
        :state="state"
        :categories="categories"
        :awaiting="awaitingCategories"
        :facets="facets"
        @change="change"
      />

      <div>
        <p class="sr-only" role="status">{{ fetching ? $t('catalog.list.loading') : '' }}</p>
        <!-- Always rendered, so that the content below does not shift when the count loads. -->
        <div class="mb-5 flex items-center gap-3">
          <p v-if="total" class="text-muted">
            {{ $t(isTotalExact ? 'catalog.list.total' : 'catalog.list.totalOver', { n: number(total) }, total) }}
          </p>
          <SelectField
            :model-value="state.sort"
            :label="$t('catalog.list.sort')"
            :options="sorts"
            class="ml-auto shrink-0"
            label-hidden
            large
            @update:model-value="change({ sort: $event as Sort })"
          />
        </div>
        <ActiveFilters :state="state" :currency="facets?.currencyCode" class="mb-6" @change="change" />
        <FaultNotice v-if="error && products.length === 0" :fault="error" @retry="retry" />
        <div v-else-if="isEmpty" class="py-10">
          <h2 class="text-heading font-semibold text-highlighted">{{ $t('catalog.list.empty.title') }}</h2>
          <p class="mt-3 max-w-prose text-muted">{{ $t('catalog.list.empty.text') }}</p>
          <UButton :to="{ name: 'products' }" color="neutral" variant="outline" class="mt-6">
            {{ $t('catalog.list.reset') }}
          </UButton>
        </div>
        <template v-else>
          <h2 class="sr-only">{{ $t('catalog.list.products') }}</h2>
          <PriceNote :currency-code="facets?.currencyCode" class="mb-4" />
          <ProductGrid :products="products" :waiting="fetching" :eager="FIRST_ROW" />
        </template>

        <PageTurns
          class="mt-16 border-t border-default pt-6"
          :after="state.after"
          :next="pageInfo?.hasNextPage ? pageInfo.endCursor : null"
          :page-at="pageAt"
          :label="$t('catalog.list.pages')"
          :texts="{ first: $t('catalog.list.firstPage'), previous: $t('catalog.list.previousPage'), next: $t('catalog.list.nextPage') }"
        />
      </div>
    </div>
  </div>
</template>
