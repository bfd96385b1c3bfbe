<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'
import DataTable from '../parts/lists/DataTable.vue'
import { countedOf, levelAt, whyUncounted } from './count'
import type { Variant } from './count'
import UnitsInput from './UnitsInput.vue'
import type { Count } from './useCount'
import VariantName from './VariantName.vue'

const props = defineProps<{ variants: readonly Variant[]; locationId: string; count: Count; fetching: boolean }>()
const { t } = useI18n()
const { can } = useSession()
const { shop } = useShop()
const { number } = useFormat()

const FIGURES = ['committed', 'available', 'incoming'] as const
const columns = computed(() => [
  { id: 'name', header: t('consoleProducts.product'), class: 'w-full' },
  { id: 'onHand', header: t('consoleStock.onHand'), numeric: true, class: 'whitespace-nowrap' },
  ...FIGURES.map((id) => ({ id, header: t(`consoleStock.${id}`), numeric: true, class: 'max-md:hidden' })),
])

function rowOf(variant: Variant) {
  const { onHand, incoming } = levelAt(variant, props.locationId)
  const [uncounted, entry] = [whyUncounted(variant), props.count.entryOf(variant, props.locationId)]
  const { committed = 0, available = 0 } = variant.stock ?? {}
  const derived = variant.stockPolicy === 'UNTRACKED' ? undefined : variant.stockQuantity
  const figures: Partial<Record<string, number>> = uncounted
    ? { available: derived }
    : { committed, available, incoming }
  const left = figures.available ?? Infinity
  const isLow = left <= (variant.lowStockThreshold ?? shop.value.lowStockThreshold)
  const warning = !variant.inStock ? 'out' : isLow ? 'low' : null
  return { variant, onHand, uncounted, entry, figures, warning }
}
type Row = ReturnType<typeof rowOf>
const rows = computed(() => props.variants.map(rowOf))

/** Moves within the column, as in a spreadsheet. */
function move(event: KeyboardEvent, step: number) {
  const cell = event.target as HTMLInputElement
  const column = [...(cell.closest('table')?.querySelectorAll('input') ?? [])]
  column[column.indexOf(cell) + step]?.focus()
}
</script>

<template>
  <DataTable
    :rows="rows"
    :columns="columns"
    :label="$t('consoleStock.title')"
    :row-key="(row: Row) => row.variant.id"
    :fetching="fetching"
    :empty="{ title: $t('consoleProducts.none'), text: $t('consoleProducts.noneText') }"
  >
    <template #name="{ row }">
      <VariantName :variant="row.variant" linked>
        <p class="flex flex-wrap gap-x-3 text-xs text-toned">
          <span v-if="row.variant.draft">{{ $t('consoleProducts.statuses.draft') }}</span>
          <span v-if="row.warning" class="font-medium" :class="row.warning === 'out' ? 'text-error' : 'text-warning'">
            {{ $t(`consoleStock.filters.${row.warning}`) }}
          </span>
          <template v-for="(figure, name) in row.figures" :key="name">
            <span v-if="figure || (figure === 0 && name === 'available')" class="md:hidden">
              {{ $t(`consoleStock.${name}`) }}: {{ number(figure) }}
            </span>
          </template>
        </p>
      </VariantName>
    </template>
    <template #onHand="{ row }">
      <span v-if="row.uncounted" class="text-toned">{{ $t(`consoleStock.${row.uncounted}`) }}</span>
      <template v-else-if="can('CATALOGUE_WRITE')">
        <UnitsInput
          :model-value="row.entry?.text ?? String(row.onHand)"
          :label="$t('consoleStock.onHandOf', { name: row.variant.name })"
          :invalid="row.entry !== undefined && countedOf(row.entry) === null"
          :class="{ 'font-semibold ring ring-primary': row.entry }"
          @update:model-value="count.enter(row.variant, locationId, $event)"
          @blur="row.entry?.text.trim() === '' && count.remove(row.entry)"
          @keydown.enter.prevent="move($event, $event.shiftKey ? -1 : 1)"
          @keydown.down.prevent="move($event, 1)"
          @keydown.up.prevent="move($event, -1)"
        />
        <p v-if="row.entry" class="mt-0.5 text-xs text-toned">
          {{ $t('consoleStock.count.was', { n: number(row.entry.seen) }) }}
        </p>
      </template>
      <template v-else>{{ number(row.onHand) }}</template>
    </template>
    <template v-for="name in FIGURES" :key="name" #[name]="{ row }">
      {{ row.figures[name] === undefined ? '–' : number(row.figures[name]) }}
    </template>
  </DataTable>
</template>
