<script setup lang="ts">
import { nextTick, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { onBeforeRouteUpdate, RouterLink } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import ActionErrors from '@/ui/ActionErrors.vue'
import QuietButton from '../../parts/buttons/QuietButton.vue'
import { useLeaveWarning } from '../../parts/forms/useLeaveWarning'
import ListPage from '../../parts/lists/ListPage.vue'
import { useFilters } from '../../parts/lists/useFilters'
import { useLocations } from '../../stock/useLocations'
import { filterOf } from '../productFilter'
import ProductFilters from '../ProductFilters.vue'
import { COLUMNS, rowProblem } from './grid'
import GridRow from './GridRow.vue'
import { useGrid } from './useGrid'

const { t } = useI18n()
const toast = useToast()
const { locations, hasSeveral } = useLocations()
const { filters, paging } = useFilters('q', 'status', 'category', 'stock', 'ids')
const { rows, edited, next, error, fetching, load, save, pending, userErrors, fault } = useGrid(() => ({
  groupIds: filters.value.ids.split(',').filter(Boolean),
  filter: filterOf(filters.value),
  after: filters.value.after,
}))
const grid = useTemplateRef('grid')
const showsProblems = ref(false)

async function submit() {
  showsProblems.value = edited.value.some(rowProblem)
  const saved = showsProblems.value ? 0 : await save(t('consoleProducts.grid.reason'))
  if (saved > 0) toast.add({ title: t('consoleProducts.bulk.done', saved), icon: 'i-lucide-check' })
  await nextTick()
  grid.value?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
}

/** Moves within a column, as in a spreadsheet. */
function move({ target }: KeyboardEvent, step: number) {
  if (!(target instanceof HTMLInputElement) || !grid.value) return
  const column = [...grid.value.querySelectorAll<HTMLInputElement>(`input[name=${target.name}]`)]
  const cell = column[column.indexOf(target) + step]
  cell?.focus()
  cell?.select()
}

onBeforeRouteUpdate(useLeaveWarning(() => edited.value.length > 0))
</script>

<template>
  <ListPage
    :title="$t('consoleProducts.grid.title')"
    :text="$t('consoleProducts.grid.text')"
    :up="{ to: { name: 'console-products' }, text: $t('console.products') }"
    :list="{ rows, next, error, fetching, refresh: load }"
    :paging="paging"
    :empty="$t('consoleProducts.none')"
  >
    <template #above>
      <p v-if="hasSeveral" class="mb-4 text-sm text-toned">
        {{ $t('consoleProducts.grid.location', { name: locations[0]?.name }) }}
        <RouterLink to="/console/stock" class="underline">{{ $t('consoleProducts.grid.otherLocations') }}</RouterLink>
      </p>
      <ProductFilters v-if="!filters.ids" />
    </template>
    <ul
      ref="grid"
      class="grid grid-cols-3 gap-x-2 sm:grid-cols-[minmax(0,1fr)_repeat(3,8rem)]"
      @keydown.enter.prevent="move($event, $event.shiftKey ? -1 : 1)"
      @keydown.down.prevent="move($event, 1)"
      @keydown.up.prevent="move($event, -1)"
    >
      <li
        aria-hidden="true"
        class="sticky top-0 z-10 col-span-full grid grid-cols-subgrid border-b border-default bg-default py-2 text-xs font-medium text-muted"
      >
        <span class="max-sm:hidden">{{ $t('consoleProducts.product') }}</span>
        <span v-for="column in COLUMNS" :key="column" class="pr-2 text-right">
          {{ $t(`consoleProducts.grid.${column}`) }}
        </span>
      </li>
      <GridRow
        v-for="row in rows"
        :key="row.variant.id"
        :row="row"
        :shows-problems="showsProblems"
        :readonly="pending"
        @edit="(column, text) => (row.cells[column] = text)"
      />
    </ul>
    <div
      class="space-y-3 bg-default py-3"
      :class="{ 'sticky bottom-0 z-10 border-t border-default': edited.length > 0 }"
    >
      <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
      <div class="flex flex-wrap items-center gap-3">
        <UButton :loading="pending" :disabled="edited.length === 0" @click="submit">{{ $t('console.save') }}</UButton>
        <QuietButton v-if="edited.length > 0" :disabled="pending" @click="load">
          {{ $t('consoleProducts.discard') }}
        </QuietButton>
        <p class="text-sm text-muted" role="status">
          {{ edited.length > 0 ? $t('consoleProducts.grid.unsaved', edited.length) : $t('consoleProducts.allSaved') }}
        </p>
      </div>
    </div>
  </ListPage>
</template>
