<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import NotFoundPage from '@/app/NotFoundPage.vue'
import { usePageTitle } from '@/app/usePageTitle'
import SectionList from '@/sections/SectionList.vue'
import { useSectionsAround } from '@/sections/useSectionsAround'
import FaultNotice from '@/ui/FaultNotice.vue'
import PageTurns from '@/ui/PageTurns.vue'
import PlainButton from '@/ui/PlainButton.vue'
import ProductImage from '@/ui/ProductImage.vue'
import SelectField from '@/ui/SelectField.vue'
import { useFormat } from '@/ui/useFormat'
import ActiveFilters from './ActiveFilters.vue'
import CategoryDescription from './CategoryDescription.vue'
import { categoryLink } from './categoryLink'
import CategoryPath from './CategoryPath.vue'
import { pathTo } from './categoryTree'
import ListFilters from './ListFilters.vue'
import { sortsOf } from './listState'
import type { Sort } from './listState'
import { useNamedDepartments } from './namedDepartments'
import PriceNote from './PriceNote.vue'
import ProductGrid from './ProductGrid.vue'
import { FIRST_ROW, isWide } from './screen'
import SubcategoryLinks from './SubcategoryLinks.vue'
import { useCategories, useCategory, useProducts } from './useCatalog'
import { useDepartmentText } from './useDepartmentText'
import { useListState } from './useListState'

/** All products, search results, or the category with this slug. */
const props = defineProps<{ slug?: string }>()

const ModalPanel = defineAsyncComponent(() => import('@/ui/ModalPanel.vue'))

const { t } = useI18n()
const { categories, fetching: awaitingCategories } = useCategories()
const { state, change, pageAt, isRedirecting, variables } = useListState(() => props.slug, {
  categories,
  fetching: awaitingCategories,
})
const details = useCategory(() => state.value.category)
const { products, next, facets, total, isTotalExact, error, fetching, retry } = useProducts(variables, isRedirecting)
const { above, below, isUnsettled } = useSectionsAround('category', () => props.slug)
const { number } = useFormat()
const { departmentText, departmentLang } = useDepartmentText()

const isFiltering = ref(false)

const category = computed(() => details.value ?? categories.value.find(({ slug }) => slug === props.slug))
const path = computed(() => pathTo(categories.value, category.value?.id))
/** A category's page uses the category's name as its heading. */
const isDepartment = computed(() => category.value !== undefined && state.value.q === '')
const title = computed(() => {
  if (details.value === null) return t('app.notFound.title')
  if (state.value.q) return t('catalog.list.results', { q: state.value.q })
  return category.value ? departmentText(category.value.name) : t('catalog.list.title')
})
/** A search for "coffee" may mean the whole category. */
const named = useNamedDepartments(categories, () => state.value.q)
const isEmpty = computed(() => !fetching.value && products.value.length === 0)
const sorts = computed(() =>
  sortsOf(state.value).map((sort) => ({ value: sort, text: t(`catalog.list.sorts.${sort}`) })),
)
const exactTotal = computed(() => (isTotalExact.value ? total.value : undefined))
const totalText = computed(() => {
  const count = total.value ?? 0
  return t(isTotalExact.value ? 'catalog.list.total' : 'catalog.list.totalOver', { n: number(count) }, count)
})

usePageTitle(() => title.value)
</script>

<template>
  <SectionList v-if="details !== null" :sections="above" titled />
  <NotFoundPage v-if="details === null" />
  <div
    v-else
    class="list-page page"
    :class="[state.category ? 'pt-4 md:pt-8' : 'pt-8 md:pt-14', { 'opacity-0': isUnsettled }]"
    data-section
  >
    <div class="list-head flex gap-x-12 gap-y-5 max-md:flex-col md:items-center">
      <div class="min-w-0 grow">
        <CategoryPath v-if="state.category" :path="isDepartment ? path.slice(0, -1) : path" class="mb-1" />
        <h1
          :lang="isDepartment ? departmentLang(category?.name) : undefined"
          class="text-title font-semibold wrap-anywhere text-highlighted"
        >
          {{ title }}
        </h1>
        <CategoryDescription
          v-if="isDepartment && details"
          :text="details.description"
          :html="details.descriptionHtml"
        />
      </div>
      <ProductImage
        v-if="isDepartment && details?.imageUrl"
        :src="details.imageUrl"
        eager
        size="large"
        class="aspect-[2/1]! w-full shrink-0 rounded-md object-cover! md:w-2/5"
      />
    </div>
    <p v-if="named.length > 0" class="mt-3 flex flex-wrap gap-x-4 text-lg text-muted">
      {{ $t('catalog.list.category') }}
      <RouterLink
        v-for="found in named"
        :key="found.id"
        :to="categoryLink(found.slug)"
        :lang="departmentLang(found.name)"
        class="font-medium text-primary underline underline-offset-4"
      >
        {{ found.label }}
      </RouterLink>
    </p>
    <SubcategoryLinks v-if="facets" :state="state" :categories="categories" :facets="facets" />

    <div class="list-body mt-5 grid grid-cols-1 gap-x-12 lg:mt-8 lg:grid-cols-[14rem_minmax(0,1fr)]">
      <div class="list-filters max-lg:hidden">
        <ListFilters
          v-if="isWide && !isFiltering"
          :state="state"
          :facets="facets"
          :total="exactTotal"
          @change="change"
        />
      </div>

      <div>
        <p class="sr-only" role="status">{{ fetching ? $t('catalog.list.loading') : '' }}</p>
        <!-- Always rendered, so that the content below does not shift when the count loads. -->
        <div class="list-tools mb-4 flex items-center gap-3">
          <PlainButton
            variant="outline"
            size="lg"
            icon="i-lucide-sliders-horizontal"
            class="filter-button lg:hidden"
            data-tap="filters"
            aria-haspopup="dialog"
            @click="isFiltering = true"
          >
            {{ $t('catalog.list.filters') }}
          </PlainButton>
          <p class="min-h-5 min-w-0 truncate text-sm text-muted">{{ total ? totalText : '' }}</p>
          <SelectField
            :model-value="state.sort"
            :label="$t('catalog.list.sort')"
            :options="sorts"
            class="ml-auto max-w-[42%] shrink-0"
            label-hidden
            large
            @update:model-value="change({ sort: $event as Sort })"
          />
        </div>
        <ActiveFilters :state="state" :facets="facets" class="my-3" @change="change" />
        <FaultNotice v-if="error && products.length === 0" :fault="error" @retry="retry" />
        <div v-else-if="isEmpty" class="py-10">
          <h2 class="text-heading font-semibold text-highlighted">{{ $t('catalog.list.empty.title') }}</h2>
          <p class="mt-3 max-w-prose text-muted">{{ $t('catalog.list.empty.text') }}</p>
          <PlainButton :to="{ name: 'products' }" variant="outline" class="mt-6">
            {{ $t('catalog.list.reset') }}
          </PlainButton>
        </div>
        <template v-else>
          <h2 class="sr-only">{{ $t('catalog.list.products') }}</h2>
          <ProductGrid :products="products" :waiting="fetching" :eager="FIRST_ROW" />
          <PriceNote :net="!!products[0]?.netPrice" :currency-code="facets?.currencyCode" class="mt-8" />
        </template>

        <PageTurns
          class="mt-6 border-t border-default pt-6"
          :after="state.after"
          :next="next"
          :page-at="pageAt"
          :label="$t('catalog.list.pages')"
          :texts="{
            first: $t('catalog.list.firstPage'),
            previous: $t('catalog.list.previousPage'),
            next: $t('catalog.list.nextPage'),
          }"
        />
      </div>
    </div>

    <ModalPanel v-if="isFiltering" :title="$t('catalog.list.filters')" side="right" @close="isFiltering = false">
      <ListFilters :state="state" :facets="facets" :total="exactTotal" class="p-5" @change="change" />
      <template #footer="{ close }">
        <p role="status" class="text-sm text-muted">{{ totalText }}</p>
        <PlainButton size="xl" @click="close">{{ $t('catalog.list.showResults') }}</PlainButton>
      </template>
    </ModalPanel>
  </div>
  <div v-if="details && facets && below.length > 0" class="mt-10">
    <SectionList :sections="below" titled />
  </div>
</template>
