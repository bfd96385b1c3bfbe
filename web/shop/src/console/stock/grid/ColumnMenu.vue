<script setup lang="ts">
import { computed } from 'vue'
import SecondaryButton from '../../parts/buttons/SecondaryButton.vue'
import type { Grid } from './useGrid'

const props = defineProps<{ grid: Grid }>()
const { choices, chosen, columns, isFixed } = props.grid

const items = computed(() =>
  choices.value.map((column) => ({
    type: 'checkbox' as const,
    label: column.header,
    checked: columns.value.includes(column),
    disabled: isFixed(column),
    onUpdateChecked: (isOn: boolean) =>
      (chosen.value = isOn ? [...chosen.value, column.id] : chosen.value.filter((id) => id !== column.id)),
    // The menu stays open for the next choice.
    onSelect: (event: Event) => event.preventDefault(),
  })),
)
</script>

<template>
  <UDropdownMenu :items="items" :content="{ align: 'end' }" :modal="false">
    <SecondaryButton icon="i-lucide-columns-3" class="max-sm:px-2">
      <span class="max-sm:sr-only">{{ $t('consoleStock.columns.choose') }}</span>
    </SecondaryButton>
  </UDropdownMenu>
</template>
