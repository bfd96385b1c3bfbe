<script setup lang="ts">
import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'
import { whyUncounted } from '../count'
import VariantName from '../VariantName.vue'
import { isEditable, isField, savedText } from './cells'
import type { Row } from './cells'
import GridCell from './GridCell.vue'
import type { Column, Grid } from './useGrid'

const props = defineProps<{ grid: Grid; variant: Row }>()
const emit = defineEmits<{ paste: [event: ClipboardEvent, column: number] }>()
const { edits, columns } = props.grid
const { can } = useSession()
const { shop } = useShop()
const { number } = useFormat()

const uncounted = computed(() => whyUncounted(props.variant))
const warning = computed(() => {
  const { inStock, stockQuantity, stockPolicy, lowStockThreshold } = props.variant
  if (!inStock) return stockQuantity > 0 ? 'tooFew' : 'out'
  return stockPolicy !== 'UNTRACKED' && stockQuantity <= (lowStockThreshold ?? shop.value.lowStockThreshold) && 'low'
})

/** Of a bundle's stock, only the available units are known. */
function textOf({ key = '', total }: Column) {
  const { variant } = props
  if (isField(key)) return savedText(variant, key)
  if (!uncounted.value) return total ? number(variant.stock?.[total] ?? 0) : savedText(variant, key)
  return total === 'available' && variant.stockPolicy !== 'UNTRACKED' ? number(variant.stockQuantity) : ''
}

function undo(key: string) {
  const edit = edits.editOf(props.variant, key)
  if (edit) edits.remove(edit)
}
</script>

<template>
  <tr>
    <th scope="row" class="sticky left-0 z-1 w-full min-w-36 bg-default py-1.5 pr-2 text-left font-normal sm:min-w-60">
      <VariantName :variant="variant" linked>
        <template #beside>
          <span v-if="variant.draft">{{ $t('consoleProducts.statuses.draft') }}</span>
          <span v-if="uncounted">{{ $t(`consoleStock.${uncounted}`) }}</span>
          <span v-if="warning" class="font-medium" :class="warning === 'low' ? 'text-warning' : 'text-error'">
            {{ $t(`consoleStock.filters.${warning}`) }}
          </span>
        </template>
      </VariantName>
    </th>
    <td v-for="(column, index) in columns" :key="column.id" class="px-1 py-1.5 text-right align-top">
      <GridCell
        v-if="column.key && isEditable(variant, column.key) && can('CATALOGUE_WRITE')"
        :grid="grid"
        :variant="variant"
        :field="column.key"
        :header="column.header"
        @paste="emit('paste', $event, index)"
        @focusout="edits.settle(variant, column.key)"
        @keydown.esc="undo(column.key)"
      />
      <p v-else class="figures p-2">{{ textOf(column) || '–' }}</p>
    </td>
  </tr>
</template>
