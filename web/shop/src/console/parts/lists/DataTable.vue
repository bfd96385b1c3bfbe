<script setup lang="ts" generic="Row extends object">
import { computed } from 'vue'
import type { TableColumn } from '@nuxt/ui'
import type { Column, Sorting } from './table'

/**
 * A table whose cells are slots: `#name="{ row }"`. The server sorts, and a header only requests an order. Skeleton
 * rows show during the first load.
 */
const props = defineProps<{
  rows: readonly Row[]
  columns: readonly Column[]
  label: string
  rowKey: (row: Row) => string
  fetching?: boolean
  sorting?: Sorting | null
  empty: { title: string; text?: string }
}>()
const emit = defineEmits<{ sort: [sorting: Sorting] }>()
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

const tableColumns = computed(() =>
  props.columns.map((column): TableColumn<Row> => {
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
</script>

<template>
  <div>
    <p class="sr-only" role="status">{{ fetching && rows.length === 0 ? $t('console.loading') : '' }}</p>
    <ul v-if="fetching && rows.length === 0" aria-hidden="true" class="space-y-3 pt-2">
      <li v-for="index in SKELETON_ROWS" :key="index"><USkeleton class="h-8 w-full" /></li>
    </ul>
    <div v-else-if="rows.length === 0" class="border-t border-default py-10">
      <p class="font-semibold text-highlighted">{{ empty.title }}</p>
      <p v-if="empty.text" class="mt-1 max-w-prose text-sm text-muted">{{ empty.text }}</p>
      <slot name="none" :row="{} as Row" />
    </div>
    <UTable
      v-else
      :data="[...rows]"
      :columns="tableColumns"
      :caption="label"
      :sorting="sorted"
      :sorting-options="{ manualSorting: true }"
      :get-row-id="rowKey"
      :ui="STYLE"
      :aria-busy="fetching"
    >
      <template v-for="column in columns" :key="`head-${column.id}`" #[`${column.id}-header`]>
        <slot v-if="$slots[`${column.id}-head`]" :name="`${column.id}-head`" :row="{} as Row" />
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
      <template v-for="column in columns" :key="`cell-${column.id}`" #[`${column.id}-cell`]="{ row }">
        <slot :name="column.id" :row="row.original" />
      </template>
    </UTable>
  </div>
</template>
