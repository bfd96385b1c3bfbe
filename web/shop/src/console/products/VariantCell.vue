<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import { useErrorText } from '@/ui/useErrorText'
import { cellsOf, isEditable } from './bulk/grid'
import { useFormPart } from './useFormParts'
import { useProductRules } from './useProductRules'
import type { Cells } from './useVariantCells'

/** A variant's price or units on hand, with its error. The slot shows if it cannot be edited. */
const props = defineProps<{ cells: Cells; id: string; column: 'price' | 'stock'; label: string; inTable?: boolean }>()
const { t } = useI18n()
const { can } = useSession()
const translate = useProductRules()
const textOf = useErrorText('console')
const attempts = useFormPart()
const row = computed(() => props.cells.rowFor(props.id))

const error = computed(() => {
  if (!row.value) return undefined
  const problem = attempts.value > 0 && props.cells.problemOf(row.value)
  if (problem) return problem.name === props.column ? translate([problem])[0]?.message : undefined
  const { error, variant, cells } = row.value
  const saved = cellsOf(variant)
  const column = error?.code.startsWith('STOCK_') || cells.price === saved.price ? 'stock' : 'price'
  if (!error || column !== props.column) return undefined
  return `${textOf(error)} ${t('consoleProducts.grid.current', { value: saved[column] })}`
})
const help = computed(() => {
  const { committed, available } = row.value?.variant.stock ?? {}
  return props.column === 'stock' && committed
    ? t('consoleProducts.grid.committed', { committed, available })
    : undefined
})
</script>

<template>
  <UFormField
    v-if="row && isEditable(row.variant, column) && (!inTable || can('CATALOGUE_WRITE'))"
    :label="label"
    :error="error"
    :help="help"
    :ui="inTable ? { label: 'sr-only', container: 'mt-0', error: 'text-xs', help: 'text-xs' } : undefined"
    class="whitespace-normal"
  >
    <UInput
      :model-value="row.cells[column]"
      :inputmode="column === 'stock' ? 'numeric' : 'decimal'"
      :class="inTable ? 'w-20 sm:w-28' : 'w-full'"
      autocomplete="off"
      @update:model-value="cells.edit(id, column, String($event))"
    />
  </UFormField>
  <slot v-else />
</template>
