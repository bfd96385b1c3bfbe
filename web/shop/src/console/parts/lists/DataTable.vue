<script setup lang="ts" generic="Row extends object">
import { computed } from 'vue'
import type { TableColumn } from '@nuxt/ui'
import EmptyList from './EmptyList.vue'
import type { Column, Empty, Selection, Sorting } from './table'

/**
 * A table whose cells are slots: `#name="{ row }"`. The server sorts, and a header only requests an order. Skeleton
 * rows show during the first load.
 */
const props = defineProps<{
  rows: readonly Row[]
  columns: readonly Column[]
  label: string
  /** A row's `id` by default. */
  rowKey?: (row: Row) => string
  fetching?: boolean
  sorting?: Sorting | null
  empty?: Empty
  selection?: Selection<Row>
}>()
const emit = defineEmits<{ sort: [sorting: Sorting] }>()
/** The keys of the selected rows, which may include those of other pages. */
const selected = defineModel<readonly string[]>('selected')
defineSlots<{ [column: string]: (scope: { row: Row }) => unknown }>()

const SKELETON_ROWS = 8

const STYLE = {
  root: 'relative overflow-x-auto -mx-4 px-4 sm:mx-0 sm:px-0',
  base: 'min-w-full',
  thead: 'border-b border-default',
  tbody: 'divide-y divide-(--ui-border-muted)',
  separator: 'hidden',
  tr: 'relative hover:bg-muted',
  th: 'px-3 py-2 text-xs font-medium text-muted first:pl-0 last:pr-0 sm:first:pl-3 sm:last:pr-3',
  td: 'px-3 py-2.5 text-sm text-default first:pl-0 last:pr-0 sm:first:pl-3 sm:last:pr-3',
  empty: 'py-0 text-left',
}

const keyOf = (row: Row) => props.rowKey?.(row) ?? (row as { id: string }).id
const shownColumns = computed(() => props.columns.filter(({ hidden }) => !hidden))

const tableColumns = computed(() =>
  shownColumns.value.map((column): TableColumn<Row> => {
    const align = column.numeric ? 'text-right figures' : 'text-left'
    const classes = `${align} ${column.class ?? ''}`
    const shown = { id: column.id, header: column.header, meta: { class: { th: classes, td: classes } } }
    // The table treats a column without an accessor as unsortable, although it never sorts rows itself.
    return column.sorts ? { ...shown, enableSorting: true, accessorFn: (row) => row } : shown
  }),
)

const isSorted = (column: Column) => column.sorts?.includes(props.sorting ?? '') ?? false

/** The current sort order, which the table exposes to screen readers. */
const sorted = computed(() =>
  props.columns.filter(isSorted).map((column) => ({ id: column.id, desc: props.sorting === column.descending })),
)

/** Pressing a header sorts by its column. Pressing it again reverses the order, if the column supports that. */
function press(column: Column) {
  const sorts = column.sorts ?? []
  const next = sorts[(sorts.indexOf(props.sorting ?? '') + 1) % sorts.length]
  if (next) emit('sort', next)
}

function arrow(column: Column) {
  if (!isSorted(column)) return 'i-lucide-chevrons-up-down'
  return props.sorting === column.descending ? 'i-lucide-arrow-down' : 'i-lucide-arrow-up'
}

const isSelected = (row: Row) => selected.value?.includes(keyOf(row)) ?? false
const pageSelection = computed(() => props.rows.every(isSelected) || (props.rows.some(isSelected) && 'indeterminate'))

function select(rows: readonly Row[], isOn: boolean) {
  const keys = rows.map(keyOf)
  const others = (selected.value ?? []).filter((key) => !keys.includes(key))
  selected.value = isOn ? [...others, ...keys] : others
}
</script>

<template>
  <div>
    <p class="sr-only" role="status">{{ fetching && rows.length === 0 ? $t('console.loading') : '' }}</p>
    <ul v-if="fetching && rows.length === 0" aria-hidden="true" class="space-y-3 pt-2">
      <li v-for="index in SKELETON_ROWS" :key="index"><USkeleton class="h-8 w-full" /></li>
    </ul>
    <EmptyList v-else-if="rows.length === 0" :empty="empty ?? ''" />
    <UTable
      v-else
      :data="[...rows]"
      :columns="tableColumns"
      :caption="label"
      :sorting="sorted"
      :sorting-options="{ manualSorting: true }"
      :get-row-id="keyOf"
      :ui="STYLE"
      :aria-busy="fetching"
    >
      <template v-for="column in shownColumns" :key="`head-${column.id}`" #[`${column.id}-header`]>
        <template v-if="selection && column.id === 'select'">
          <span v-if="column.hideHeader" class="sr-only">{{ column.header }}</span>
          <UCheckbox
            :model-value="pageSelection"
            :aria-label="selection.all"
            @update:model-value="select(rows, $event === true)"
          />
        </template>
        <button
          v-else-if="column.sorts"
          type="button"
          class="inline-flex items-center gap-1 rounded hover:text-highlighted"
          :class="{ 'text-highlighted': isSorted(column) }"
          :aria-label="$t('console.sortBy', { column: column.header })"
          @click="press(column)"
        >
          {{ column.header }}
          <UIcon :name="arrow(column)" class="size-3.5" :class="{ 'text-dimmed': !isSorted(column) }" />
        </button>
        <span v-else :class="{ 'sr-only': column.hideHeader }">{{ column.header }}</span>
      </template>
      <template v-for="column in shownColumns" :key="`cell-${column.id}`" #[`${column.id}-cell`]="{ row }">
        <UCheckbox
          v-if="selection && column.id === 'select'"
          class="relative z-10"
          :ui="{ base: 'overflow-visible relative after:absolute after:-inset-3', indicator: 'rounded-sm' }"
          :model-value="isSelected(row.original)"
          :aria-label="selection.one(row.original)"
          @update:model-value="select([row.original], $event === true)"
        />
        <slot v-else :name="column.id" :row="row.original" />
      </template>
    </UTable>
  </div>
</template>
