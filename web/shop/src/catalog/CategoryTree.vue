<script setup lang="ts">
import { computed, ref, useTemplateRef, watchPostEffect } from 'vue'
import { RouterLink } from 'vue-router'
import { useFormat } from '@/ui/useFormat'
import { treeRows } from './categoryTree'
import { inCategory, listLink } from './listState'
import type { ListState } from './listState'
import ShowMore from './ShowMore.vue'
import type { Category, Facets } from './useCatalog'
import { useDepartmentText } from './useDepartmentText'

/** The categories beside a list: a tree on a wide screen, one level of it in a scrolling row on a narrow one. */
const props = defineProps<{
  state: ListState
  categories: readonly Category[]
  /** The categories are not known yet. */
  awaiting: boolean
  facets?: Facets
  /** The URLs in the main menu. */
  menu?: readonly string[]
}>()

const { number } = useFormat()
const { departmentText, departmentLang } = useDepartmentText()

/** Rows per level while the tree is collapsed. */
const COLLAPSED_ROWS = 10
/** A level is collapsed only beyond this, so that the button never hides just a row or two. */
const LONGEST_LEVEL = 13
/** Placeholder rows while the categories load, so that the filters below do not move. */
const AWAITED_ROWS = 9

const counts = computed(() => new Map(props.facets?.categories.map(({ category, count }) => [category.id, count])))
/** Undefined while loading, and if there are too many results to count. */
const countOf = (id: string) => (props.facets?.categoriesAreExact ? (counts.value.get(id) ?? 0) : undefined)

const isExpanded = ref(false)
/** A long level is collapsed to the categories with the most results. */
const rows = computed(() => {
  const currentId = props.categories.find(({ slug }) => slug === props.state.category)?.id ?? ''
  const all = treeRows(props.categories, currentId).map((row) => ({
    ...row,
    count: countOf(row.category.id),
    isExtra: false,
    isCut: false,
  }))
  for (const depth of new Set(all.map((row) => row.depth))) {
    const level = all.filter((row) => row.depth === depth)
    if (level.length <= LONGEST_LEVEL) continue
    const shown = level
      .filter(({ count }) => count !== 0)
      .sort((a, b) => (b.count ?? 0) - (a.count ?? 0))
      .slice(0, COLLAPSED_ROWS)
    for (const row of level) row.isExtra = !row.isOpen && !shown.includes(row)
    // A phone shows the menu's part of a long top level, and links to the rest.
    const inMenu = level.filter(({ category }) => props.menu?.includes(`/collections/${encodeURI(category.slug)}`))
    if (depth === 0)
      for (const row of level) row.isCut = !row.isOpen && !(inMenu.length > 1 ? inMenu : shown).includes(row)
  }
  return all
})

/** A category is a link: it can be opened in a tab of its own, and keeps the other filters. */
const linkTo = (slug: string) => listLink(inCategory(props.state, slug))
const LINK = 'flex items-baseline justify-between gap-3 rounded-md px-3 py-2 hover:bg-elevated lg:py-1.5'
const CURRENT = 'bg-elevated font-semibold text-highlighted'

// In the scrolling row, the current category may be the sixtieth.
const list = useTemplateRef('list')
watchPostEffect(() => {
  if (!rows.value.some(({ isOpen }) => isOpen) || !list.value) return
  const current = list.value.querySelector<HTMLElement>('[aria-current]')
  list.value.scrollLeft = (current?.offsetLeft ?? 0) - list.value.clientWidth / 3
})
</script>

<template>
  <nav v-if="awaiting || rows.length > 0" :aria-label="$t('catalog.list.category')">
    <ul
      ref="list"
      class="relative -mx-5 flex gap-1 overflow-x-auto px-5 pb-1 text-toned lg:mr-0 lg:-ml-3 lg:block lg:space-y-0.5 lg:overflow-visible lg:p-0"
    >
      <li class="shrink-0">
        <RouterLink
          :to="linkTo('')"
          :aria-current="state.category ? undefined : 'page'"
          :class="[LINK, !state.category && CURRENT]"
        >
          {{ $t('catalog.list.allCategories') }}
        </RouterLink>
      </li>
      <li
        v-for="{ category, depth, count, isOpen, isNear, isExtra, isCut } in rows"
        :key="category.id"
        :aria-level="depth + 1"
        class="shrink-0 lg:pl-[calc(var(--depth)*0.75rem)]"
        :class="{
          'max-lg:hidden': !isNear || isCut || (depth > 0 && isExtra && count === 0),
          'lg:hidden': isExtra && !isExpanded,
        }"
        :style="{ '--depth': Math.min(depth, 5) }"
      >
        <RouterLink
          :to="linkTo(category.slug)"
          :aria-current="category.slug === state.category ? 'page' : undefined"
          :class="[LINK, category.slug === state.category ? CURRENT : isOpen && 'font-semibold']"
        >
          <span :lang="departmentLang(category.name)" class="lg:[overflow-wrap:anywhere]">
            {{ departmentText(category.name) }}
          </span>
          <span v-if="count !== undefined" class="text-sm font-normal text-muted">{{ number(count) }}</span>
        </RouterLink>
      </li>
      <li v-if="rows.some(({ isNear, isCut }) => isNear && isCut)" class="shrink-0 lg:hidden">
        <RouterLink :to="{ name: 'categories' }" :class="LINK" class="text-primary">
          {{ $t('catalog.list.showMore') }}
        </RouterLink>
      </li>
      <li
        v-for="index in awaiting ? AWAITED_ROWS : 0"
        :key="index"
        aria-hidden="true"
        class="shrink-0 px-3 py-2 lg:py-1.5"
      >
        <div class="h-6 w-24 rounded-md bg-elevated" />
      </li>
    </ul>
    <ShowMore v-if="rows.some(({ isExtra }) => isExtra)" v-model="isExpanded" class="mt-1 max-lg:hidden" />
  </nav>
</template>
