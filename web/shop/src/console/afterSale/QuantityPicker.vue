<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import LineDetails from '@/orders/LineDetails.vue'
import { quantityOf } from './quantities'
import type { Line, Typed } from './quantities'

/** A quantity field for each order line. */
const props = defineProps<{ lines: readonly Line[]; legend: string }>()
const typed = defineModel<Typed>({ required: true })
const catalogLanguage = useCatalogLanguage()

function set({ itemId }: Line, quantity: unknown) {
  typed.value = { ...typed.value, [itemId]: String(quantity ?? '') }
}

function setAll(isOn: boolean) {
  typed.value = Object.fromEntries(props.lines.map(({ itemId, max }) => [itemId, String(isOn ? max : 0)]))
}
</script>

<template>
  <fieldset class="min-w-0 text-sm">
    <legend class="mb-1 font-medium">{{ legend }}</legend>
    <ul class="max-h-64 divide-y divide-(--ui-border-muted) overflow-y-auto border-y border-default">
      <li v-for="line in lines" :key="line.itemId" class="py-2">
        <div class="flex items-center gap-3">
          <span :lang="catalogLanguage" class="min-w-0 flex-1 [overflow-wrap:anywhere]">{{ line.name }}</span>
          <UInput
            :model-value="typed[line.itemId] ?? String(line.initial)"
            type="number"
            min="0"
            :max="line.max"
            :aria-label="$t('consoleAfterSale.picker.quantity', { name: line.name })"
            class="w-20 shrink-0"
            @update:model-value="set(line, $event)"
          />
          <span class="figures min-w-12 whitespace-nowrap text-muted">
            {{ $t('consoleAfterSale.picker.of', { n: line.max }) }}
          </span>
        </div>
        <LineDetails :line="{ components: line.components }" />
        <p v-if="quantityOf(line, typed) === null" role="alert" class="mt-1 text-error">
          {{ $t('consoleAfterSale.picker.invalid', { n: line.max }) }}
        </p>
      </li>
    </ul>
    <div v-if="lines.length > 1" class="mt-1 flex justify-end">
      <UButton variant="link" size="sm" @click="setAll(true)">{{ $t('consoleAfterSale.picker.all') }}</UButton>
      <UButton variant="link" size="sm" @click="setAll(false)">{{ $t('consoleAfterSale.picker.none') }}</UButton>
    </div>
  </fieldset>
</template>
