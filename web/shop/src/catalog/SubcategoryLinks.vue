<script setup lang="ts">
import { computed, ref } from 'vue'
import { RouterLink } from 'vue-router'
import { inCategory, listLink } from './listState'
import type { ListState } from './listState'
import ShowMore from './ShowMore.vue'
import type { Category, Facets } from './useCatalog'
import { useDepartmentText } from './useDepartmentText'

/** Links that narrow a list to a category below its own, and keep its other filters. One without results is left out. */
const props = defineProps<{ state: ListState; categories: readonly Category[]; facets: Facets }>()
const { departmentText, departmentLang } = useDepartmentText()

const COLLAPSED = 12
const isExpanded = ref(false)

const children = computed(() => {
  const { state, categories, facets } = props
  const parentId = state.category ? categories.find(({ slug }) => slug === state.category)?.id : null
  const hasResults = (id: string) =>
    !facets.categoriesAreExact || facets.categories.some(({ category }) => category.id === id)
  return categories.filter((category) => category.parentId === parentId && hasResults(category.id))
})
/** A search within a category can be widened again. */
const isNarrowed = computed(() => Boolean(props.state.category && props.state.q))
</script>

<template>
  <nav v-if="children.length > 0 || isNarrowed" :aria-label="$t('catalog.list.category')" class="list-categories mt-5">
    <ul class="chip-row">
      <li v-if="isNarrowed">
        <RouterLink :to="listLink(inCategory(state, ''))" class="chip">
          {{ $t('catalog.list.allCategories') }}
        </RouterLink>
      </li>
      <li v-for="{ id, name, slug } in isExpanded ? children : children.slice(0, COLLAPSED)" :key="id">
        <RouterLink :to="listLink(inCategory(state, slug))" :lang="departmentLang(name)" class="chip">
          {{ departmentText(name) }}
        </RouterLink>
      </li>
      <li v-if="children.length > COLLAPSED"><ShowMore v-model="isExpanded" /></li>
    </ul>
  </nav>
</template>
