<script setup lang="ts">
import { computed, ref, useId } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import { colourOf, isColourOption } from './swatches'
import { useCatalogLanguage } from './useCatalogLanguage'
import type { Product, Variant } from './useProduct'
import { optionLabel, pickerOptions, variantAfter } from './variants'
import type { PickerOption } from './variants'

/** Chooses a variant, option by option. Sold-out and unavailable values are marked but stay selectable. */
const props = defineProps<{
  options: Product['options']
  swatches: Product['swatches']
  variants: readonly Variant[]
  variant: Variant
}>()
const emit = defineEmits<{ choose: [variant: Variant] }>()
const { t } = useI18n()
const catalogLanguage = useCatalogLanguage()
const id = useId()

/** An option with more values is a drop-down list. */
const MOST_BUTTONS = 20

const BUTTON = 'min-h-10 min-w-11 rounded-md border px-3.5 py-1.5'
const CHOSEN = 'border-inverted bg-inverted text-inverted forced-colors:border-4'
const CROSSED_OUT =
  'bg-[linear-gradient(135deg,transparent_44%,white_44%_48%,black_48%_52%,white_52%_56%,transparent_56%)]'
const LOOKS = {
  available: 'border-accented text-highlighted',
  soldOut: 'border-default bg-muted text-muted line-through',
  unavailable: 'border-dashed border-accented text-muted line-through',
}

const swatchOf = ({ name }: PickerOption, value: string) =>
  isColourOption(name) || props.swatches.some((swatch) => swatch.value === value)
    ? colourOf(value, props.swatches)
    : undefined
/** Swatches replace the names only if every value has a colour of its own. */
function showsSwatches(option: PickerOption) {
  const colours = new Set(option.values.map(({ value }) => swatchOf(option, value)))
  return !colours.has(undefined) && colours.size === option.values.length
}

const picker = computed(() =>
  pickerOptions(props.options, props.variants, props.variant).map((option) => ({
    ...option,
    isSwatches: showsSwatches(option),
  })),
)
const label = (name: string, value?: string) => optionLabel(props.options, name, value)
const listed = ({ name, values }: PickerOption) =>
  values.map(({ value, availability }) => ({
    value,
    text: label(name, value) + (availability === 'available' ? '' : ` – ${t(`catalog.product.${availability}`)}`),
  }))

/** The values that had to change with the last choice, because its combination does not exist. */
const changed = ref('')

function choose(name: string, value: string) {
  const next = variantAfter(props.variants, props.variant, { name, value })
  changed.value = next.options
    .filter(
      (option) =>
        option.name !== name && picker.value.some((was) => was.name === option.name && was.chosen !== option.value),
    )
    .map((option) => `${label(option.name)}: ${label(option.name, option.value)}`)
    .join(', ')
  emit('choose', next)
}
</script>

<template>
  <div class="[overflow-wrap:anywhere]">
    <div class="space-y-5">
      <template v-for="(option, index) in picker" :key="option.name">
        <SelectField
          v-if="option.values.length > MOST_BUTTONS && !option.isSwatches"
          :model-value="option.chosen ?? ''"
          :label="label(option.name)"
          :options="listed(option)"
          large
          @update:model-value="choose(option.name, $event)"
        />
        <fieldset v-else class="min-w-0">
          <!-- prettier-ignore -->
          <legend :lang="catalogLanguage" class="mb-2 text-sm font-medium text-default">
            {{ label(option.name) }}<span
              aria-hidden="true"
              class="font-normal text-muted"
            >: {{ label(option.name, option.chosen ?? '') }}</span>
          </legend>
          <div class="option-values flex flex-wrap gap-2">
            <label
              v-for="{ value, availability } in option.values"
              :key="value"
              class="relative flex items-center justify-center gap-2 text-sm outline-offset-2 outline-primary hover:border-inverted has-focus-visible:outline-2"
              :class="
                option.isSwatches
                  ? [
                      'rounded-full border-2 p-0.5',
                      value === option.chosen ? 'border-inverted forced-colors:border-4' : 'border-transparent',
                    ]
                  : [
                      BUTTON,
                      value === option.chosen
                        ? [CHOSEN, { 'line-through': availability === 'soldOut' }]
                        : LOOKS[availability],
                    ]
              "
              :title="availability === 'available' ? label(option.name, value) : $t(`catalog.product.${availability}`)"
            >
              <input
                type="radio"
                :name="`${id}-${index}`"
                :data-tap="`${index} ${value}`"
                :checked="value === option.chosen"
                class="absolute inset-0 z-1 size-full cursor-pointer opacity-0"
                @change="choose(option.name, value)"
              />
              <span
                v-if="swatchOf(option, value)"
                class="shrink-0 rounded-full border border-accented forced-color-adjust-none"
                :class="option.isSwatches ? ['size-9', availability !== 'available' && CROSSED_OUT] : 'size-4'"
                :style="{ backgroundColor: swatchOf(option, value) }"
              />
              <span :lang="catalogLanguage" :class="{ 'sr-only': option.isSwatches }">
                {{ label(option.name, value) }}
              </span>
              <span v-if="availability !== 'available'" class="sr-only">
                {{ $t(`catalog.product.${availability}`) }}
              </span>
            </label>
          </div>
        </fieldset>
      </template>
    </div>
    <p role="status" class="text-sm text-muted" :class="{ 'mt-3': changed }">
      {{ changed && $t('catalog.product.changed', { options: changed }) }}
    </p>
  </div>
</template>
