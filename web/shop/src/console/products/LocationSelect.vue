<script setup lang="ts">
import SelectField from '@/ui/SelectField.vue'
import { useLocations } from '../stock/useLocations'
import type { Cells } from './useVariantCells'

/** Chooses the location whose stock the cells show. */
const props = defineProps<{ cells: Cells }>()
const { locationId, edited } = props.cells
const { options, hasSeveral } = useLocations()
</script>

<template>
  <fieldset v-if="hasSeveral" :disabled="edited.length > 0" class="min-w-0">
    <SelectField
      :model-value="locationId || (options[0]?.value ?? '')"
      :label="$t('consoleStock.location')"
      :options="options"
      @update:model-value="locationId = $event"
    />
    <p v-if="edited.length > 0" class="mt-1 text-sm text-muted">{{ $t('consoleProducts.form.saveFirst') }}</p>
  </fieldset>
</template>
