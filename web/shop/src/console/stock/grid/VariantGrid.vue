<script setup lang="ts">
import { ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import FaultNotice from '@/ui/FaultNotice.vue'
import QuietButton from '../../parts/buttons/QuietButton.vue'
import { useLeaveWarning } from '../../parts/forms/useLeaveWarning'
import ListPage from '../../parts/lists/ListPage.vue'
import type { Paging } from '../../parts/lists/useFilters'
import ShortOrders from '../ShortOrders.vue'
import { useLocations } from '../useLocations'
import type { Row } from './cells'
import GridRow from './GridRow.vue'
import { move } from './move'
import { paste, readBlock } from './paste'
import ReviewDialog from './ReviewDialog.vue'
import type { Grid } from './useGrid'

/** Variants as a spreadsheet, and the buttons that review and save its changes. */
const props = defineProps<{ grid: Grid; paging: Paging }>()
const emit = defineEmits<{ saved: [] }>()
const { list, rowsFrom, edits, columns } = props.grid
const { t } = useI18n()
const { can } = useSession()
const { error: locationsError, refresh: refreshLocations } = useLocations()
const mayDiscard = useLeaveWarning(() => edits.all.value.length > 0)
const isReviewing = ref(false)
const pasted = ref({ done: '', problem: '' })
watch(
  () => edits.all.value.length === 0,
  (isEmpty) => isEmpty && (pasted.value = { done: '', problem: '' }),
)

async function pasteAt(variant: Row, event: ClipboardEvent, column: number) {
  const text = event.clipboardData?.getData('text/plain') ?? ''
  if (!/[\t\r\n]/.test(text)) return
  event.preventDefault()
  const keys = columns.value.slice(column).map(({ key }) => key)
  const {
    outcome,
    skipped = [],
    ...values
  } = await paste(readBlock(text), keys, (count) => rowsFrom(variant, count), edits)
  const message = t(`consoleStock.paste.${outcome}`, values, values.n)
  const leftOut = skipped.length > 0 ? t('consoleStock.paste.skipped', { name: skipped[0] }, skipped.length) : ''
  pasted.value = outcome === 'done' ? { done: message, problem: leftOut } : { done: '', problem: message }
}

function showSaved() {
  // Short orders are named at the top.
  if (edits.shortages.size > 0) window.scrollTo(0, 0)
  void list.refresh()
  emit('saved')
}
</script>

<template>
  <div role="status" class="space-y-3 not-empty:mb-4">
    <p v-if="list.rows.some(({ stock }) => stock?.complete === false)" class="text-sm text-warning">
      {{ $t('console.errors.STOCK_NOT_READY') }}
    </p>
    <ShortOrders
      v-for="[id, { name, orders }] in edits.shortages"
      :key="id"
      :title="$t('consoleStock.short.of', { name })"
      :orders="orders"
    />
  </div>
  <FaultNotice v-if="locationsError" :fault="locationsError" @retry="refreshLocations" />
  <ListPage
    v-else
    :list="list"
    :paging="paging"
    :empty="{ title: $t('consoleProducts.none'), text: $t('consoleProducts.noneText') }"
  >
    <div class="isolate scroll-pt-14 scroll-pl-36 overflow-auto sm:scroll-pl-60 lg:max-h-[calc(100dvh-10rem)]">
      <table
        class="w-full text-sm"
        :aria-label="$t('consoleStock.grid.label')"
        :aria-busy="list.fetching"
        @keydown="move"
      >
        <thead class="sticky top-0 z-2 bg-default text-xs text-muted shadow-[0_1px_var(--ui-border)]">
          <tr class="align-bottom *:py-2 *:font-medium">
            <th scope="col" class="sticky left-0 bg-default text-left">{{ $t('consoleProducts.product') }}</th>
            <th v-for="{ id, header } in columns" :key="id" scope="col" class="px-3 text-right sm:min-w-28">
              {{ header }}
            </th>
          </tr>
        </thead>
        <tbody class="divide-y divide-(--ui-border-muted)">
          <GridRow
            v-for="variant in list.rows"
            :key="variant.id"
            :grid="grid"
            :variant="variant"
            @paste="(event, column) => pasteAt(variant, event, column)"
          />
        </tbody>
      </table>
    </div>
  </ListPage>
  <div
    v-if="can('CATALOGUE_WRITE')"
    class="mt-4 flex flex-wrap items-center gap-x-3 gap-y-1 bg-default py-3 text-sm text-muted"
    :class="{
      'sticky bottom-0 z-10 border-t border-default': edits.all.value.length > 0 || pasted.done || pasted.problem,
    }"
  >
    <template v-if="edits.all.value.length > 0">
      <UButton @click="isReviewing = true">{{ $t('consoleStock.grid.review') }}</UButton>
      <QuietButton @click="mayDiscard() && edits.discard()">{{ $t('consoleProducts.discard') }}</QuietButton>
      <p>{{ $t('consoleStock.grid.unsaved', edits.all.value.length) }}</p>
    </template>
    <p v-else class="max-sm:hidden">{{ $t('consoleStock.grid.help') }}</p>
    <p role="status">
      {{ pasted.done }}
      <span class="font-medium text-error">{{ pasted.problem }}</span>
    </p>
  </div>
  <ReviewDialog v-if="isReviewing" :grid="grid" @tried="showSaved" @close="isReviewing = false" />
</template>
