<script setup lang="ts">
import { computed } from 'vue'
import { colourOf, isColourOption } from '@/catalog/swatches'
import IconButton from '../parts/lists/IconButton.vue'
import FoldedSection from './FoldedSection.vue'
import type { Group, ProductForm } from './productForm'

/** The colour of each value of a product's colour option, as the storefront shows it. */
const props = defineProps<{ options: Group['options'] }>()
const swatches = defineModel<ProductForm['swatches']>({ required: true })

const ownColour = (wanted: string) => swatches.value.find(({ value }) => value === wanted)?.color
const values = computed(() => [
  ...new Set(
    props.options.flatMap((option) =>
      isColourOption(option.name) || option.values.some(ownColour) ? option.values : [],
    ),
  ),
])
const without = (removed: string) => swatches.value.filter(({ value }) => value !== removed)
const set = (value: string, event: Event) =>
  (swatches.value = [...without(value), { value, color: (event.target as HTMLInputElement).value }])
</script>

<template>
  <FoldedSection
    v-if="values.length > 0"
    :title="$t('consoleProducts.fields.swatches')"
    :summary="values.filter((value) => colourOf(value, swatches)).join(', ')"
  >
    <p class="text-sm text-muted">{{ $t('consoleProducts.help.swatches') }}</p>
    <ul class="flex flex-wrap gap-2 text-sm">
      <li v-for="value in values" :key="value" class="flex items-center rounded-md border border-accented">
        <label
          class="relative flex min-h-9 items-center gap-2 rounded-md px-2 wrap-anywhere has-focus-visible:outline-2 has-focus-visible:outline-primary"
        >
          <span
            class="grid size-6 shrink-0 place-items-center rounded-full ring ring-accented"
            :style="{ background: colourOf(value, swatches) ?? undefined }"
          >
            <UIcon v-if="!colourOf(value, swatches)" name="i-lucide-plus" class="size-4 text-muted" />
          </span>
          {{ value }}
          <input
            type="color"
            :value="ownColour(value) ?? '#808080'"
            class="absolute inset-0 size-full cursor-pointer opacity-0"
            @input="set(value, $event)"
          />
        </label>
        <IconButton
          icon="i-lucide-rotate-ccw"
          :label="$t('consoleProducts.resetSwatch', { value })"
          :aria-disabled="!ownColour(value)"
          @click="swatches = without(value)"
        />
      </li>
    </ul>
  </FoldedSection>
</template>
