<script setup lang="ts">
import { ref } from 'vue'
import SearchPicker from '../parts/forms/SearchPicker.vue'
import IconButton from '../parts/lists/IconButton.vue'
import { levelAt, unitsOf, whyUncounted } from './count'
import type { Line, Variant } from './count'
import UnitsInput from './UnitsInput.vue'
import { useStockList } from './useStock'
import VariantName from './VariantName.vue'

/** Variants with quantities, and a search that adds more. Each shows its units on hand at a location. */
defineProps<{ locationId: string }>()
const lines = defineModel<Line[]>({ required: true })

const search = ref('')
const found = useStockList(
  () => ({ first: 20, filter: { q: search.value, includeDrafts: true } }),
  () => !search.value,
)

function add(variant: Variant) {
  const line = lines.value.find((other) => other.variant.id === variant.id)
  if (line) line.text = String((unitsOf(line) ?? 0) + 1)
  else lines.value = [...lines.value, { variant, text: '1' }]
}
</script>

<template>
  <div class="min-h-64">
    <SearchPicker
      v-slot="{ item }"
      v-model:search="search"
      name="items"
      :label="$t('consoleStock.addVariant')"
      :placeholder="$t('consoleStock.search')"
      :results="{ ...found, rows: found.rows.filter((variant) => !whyUncounted(variant)) }"
      @pick="add"
    >
      <VariantName :variant="item" />
    </SearchPicker>
    <ul class="mt-2 divide-y divide-(--ui-border-muted)">
      <li v-for="line in lines" :key="line.variant.id" class="flex items-center gap-3 py-2">
        <VariantName :variant="line.variant">
          <p class="text-xs text-toned">
            {{ $t('consoleStock.onHand') }}: {{ levelAt(line.variant, locationId).onHand }}
          </p>
        </VariantName>
        <UnitsInput
          v-model="line.text"
          :label="$t('consoleStock.quantityOf', { name: line.variant.name })"
          :invalid="unitsOf(line) === null"
          @keydown.enter.prevent
        />
        <IconButton
          icon="i-lucide-x"
          :label="$t('console.list.remove', { name: line.variant.name })"
          @click="lines = lines.filter((other) => other !== line)"
        />
      </li>
    </ul>
  </div>
</template>
