<script setup lang="ts">
import { computed, useId } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { useErrorText } from '@/ui/useErrorText'
import { useFormat } from '@/ui/useFormat'
import { useProductRules } from '../useProductRules'
import { cellsOf, changedColumns, COLUMNS, isEditable, rowProblem } from './grid'
import type { Column, Row } from './grid'

const props = defineProps<{ row: Row; showsProblems: boolean; readonly: boolean }>()
const emit = defineEmits<{ edit: [column: Column, text: string] }>()
const { t } = useI18n()
const { currencySymbol } = useFormat()
const catalogLanguage = useCatalogLanguage()
const translate = useProductRules()
const textOf = useErrorText('console')
const messageId = useId()

const changed = computed(() => changedColumns(props.row))
const problem = computed(() => props.showsProblems && changed.value.length > 0 && rowProblem(props.row))
const message = computed(() => {
  if (problem.value) return translate([problem.value])[0]?.message
  return props.row.error && (changed.value.length > 0 || props.row.error.code === 'STOCK_CHANGED')
    ? `${t('consoleProducts.grid.notSaved')} ${textOf(props.row.error)}`
    : undefined
})
const isInvalid = (column: Column) =>
  problem.value ? problem.value.name === column : Boolean(message.value) && changed.value.includes(column)
</script>

<template>
  <li class="col-span-full grid grid-cols-subgrid gap-y-1 border-b border-muted py-2 text-sm">
    <div class="[overflow-wrap:anywhere] max-sm:col-span-full">
      <p :lang="catalogLanguage" class="font-medium text-highlighted">{{ row.variant.name }}</p>
      <p class="text-xs text-muted">{{ row.variant.sku }}</p>
    </div>
    <div v-for="column in COLUMNS" :key="column" class="text-right">
      <p v-if="!isEditable(row.variant, column)" class="p-2 text-muted">
        {{
          $t(
            row.variant.stock?.levels.length === 0 ? 'consoleProducts.bundle.title' : 'consoleProducts.stock.untracked',
          )
        }}
      </p>
      <div v-else class="relative">
        <span v-if="column !== 'stock'" aria-hidden="true" class="pointer-events-none absolute top-2 left-2 text-muted">
          {{ currencySymbol(row.variant.price.currencyCode) }}
        </span>
        <input
          :value="row.cells[column]"
          :name="column"
          :readonly="readonly"
          :inputmode="column === 'stock' ? 'numeric' : 'decimal'"
          :aria-label="`${$t(`consoleProducts.grid.${column}`)}: ${row.variant.name}`"
          :aria-invalid="isInvalid(column)"
          :aria-describedby="message && messageId"
          autocomplete="off"
          class="h-9 w-full scroll-my-28 rounded-md border px-2 text-right text-base text-highlighted aria-invalid:border-error sm:text-sm"
          :class="changed.includes(column) ? 'border-inverted bg-elevated font-semibold' : 'border-accented bg-default'"
          @input="emit('edit', column, ($event.target as HTMLInputElement).value)"
        />
      </div>
      <p v-if="message && changed.includes(column)" class="mt-1 text-xs text-toned">
        {{ $t('consoleProducts.grid.current', { value: cellsOf(row.variant)[column] || '–' }) }}
      </p>
    </div>
    <p
      v-if="row.variant.stock?.committed && isEditable(row.variant, 'stock')"
      class="col-span-full text-xs text-toned sm:text-right"
    >
      {{
        $t('consoleProducts.grid.committed', {
          committed: row.variant.stock.committed,
          available: row.variant.stock.available,
        })
      }}
    </p>
    <p v-if="message" :id="messageId" class="col-span-full text-error sm:text-right">{{ message }}</p>
  </li>
</template>
