<script setup lang="ts" generic="Row extends object">
import { computed } from 'vue'
import type { RouteLocationRaw } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import type { RareActions } from '../buttons/rareActions'
import LoadingLines from '../layout/LoadingLines.vue'
import PageHead from '../layout/PageHead.vue'
import DataTable from './DataTable.vue'
import EmptyList from './EmptyList.vue'
import PageTurner from './PageTurner.vue'
import type { Column, Empty, Selection } from './table'
import type { Paging } from './useFilters'
import type { List } from './useList'

/** A list with its heading, its loading, empty and error states, and the links to its other pages. */
const props = defineProps<{
  /** The page's heading. A list that is only part of a page has none, and its table needs a `label`. */
  title?: string
  /** Explains the page. A phone hides it, to show the rows first. */
  text?: string
  up?: { to: RouteLocationRaw; text: string }
  more?: RareActions
  list: List<Row>
  paging?: Paging
  empty?: Empty
  /** Shows the rows in a `DataTable`, with a slot for each column. */
  columns?: readonly Column[]
  label?: string
  rowKey?: (row: Row) => string
  selection?: Selection<Row>
  /** An error shows above the rows that were loaded before it, and not in their place. */
  keepRowsOnError?: boolean
  /** The previous rows do not stay while others load. */
  clearOnLoad?: boolean
}>()
const selected = defineModel<readonly string[]>('selected')
defineSlots<
  { [column: string]: (scope: { row: Row }) => unknown } & {
    /** Beside the heading. */
    buttons?(): unknown
    /** Filters and notices, which show in every state. */
    above?(): unknown
    /** In place of `columns`: a table that several pages share, which has its own loading and empty states. */
    table?(): unknown
    /** In place of `columns`: rows that are not a table. */
    default?(): unknown
    /** Between the rows and the links to other pages. */
    below?(): unknown
  }
>()

const rows = computed(() => (props.clearOnLoad && props.list.fetching ? [] : props.list.rows))
const showsRows = computed(() => !props.list.error || (props.keepRowsOnError && rows.value.length > 0))
</script>

<template>
  <PageHead v-if="title" :title="title" :text="text" :up="up" :more="more" class="max-sm:[&>p]:sr-only">
    <template v-if="$slots.buttons" #default><slot name="buttons" /></template>
  </PageHead>
  <slot name="above" />
  <FaultNotice v-if="list.error" :fault="list.error" :class="{ 'mb-4': showsRows }" @retry="list.refresh()" />
  <template v-if="showsRows">
    <DataTable
      v-if="columns"
      v-model:selected="selected"
      :rows="rows"
      :columns="columns"
      :label="label ?? title ?? ''"
      :row-key="rowKey"
      :fetching="list.fetching"
      :empty="empty"
      :selection="selection"
    >
      <template v-for="{ id } in columns" :key="id" #[id]="{ row }"><slot :name="id" :row="row" /></template>
    </DataTable>
    <slot v-else-if="$slots.table" name="table" />
    <slot v-else-if="rows.length > 0" />
    <LoadingLines v-else-if="list.fetching" :count="6" />
    <EmptyList v-else-if="empty" :empty="empty" />
    <slot name="below" />
  </template>
  <PageTurner v-if="paging" :paging="paging" :next="list.error ? null : list.next" />
</template>
