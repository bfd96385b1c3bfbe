<script setup lang="ts">
import { computed } from 'vue'
import { closedText } from './fieldValue'
import type { Field } from './fieldValue'

/** The control for a field's type. In a form, its name is `fields.KEY`. The empty text is no value. */
const props = defineProps<{ field: Field; error?: string; hint?: string }>()
const value = defineModel<string>({ default: '' })

/** Includes a stored value that is no longer a choice. */
const options = computed(() => {
  const { choices = [], choiceLabels } = props.field
  return [...new Set(['', ...choices, value.value])].map((choice) => ({
    choice,
    text: choiceLabels?.[choices.indexOf(choice)] ?? choice,
  }))
})
const number = computed({ get: () => value.value, set: (text) => (value.value = text.trim().replace(',', '.')) })
const isTicked = computed({ get: () => value.value === 'true', set: (isOn) => (value.value = isOn ? 'true' : '') })
const common = computed(() => ({ class: 'w-full', autocomplete: 'off', 'aria-required': props.field.required }))
</script>

<template>
  <UFormField
    v-slot="{ error: shown }"
    :name="`fields.${field.key}`"
    :label="field.type === 'BOOLEAN' ? undefined : field.label"
    :hint="hint"
    :help="closedText(field)"
    :error="error"
    class="wrap-anywhere"
  >
    <UCheckbox v-if="field.type === 'BOOLEAN'" v-model="isTicked" :label="field.label" :description="hint" />
    <select
      v-else-if="field.choices?.length"
      v-model="value"
      v-bind="common"
      :aria-label="field.label"
      :aria-invalid="Boolean(shown)"
      class="h-9 rounded-md border border-accented bg-default px-3 text-base text-highlighted aria-invalid:border-error md:text-sm"
    >
      <option v-for="{ choice, text } in options" :key="choice" :value="choice">{{ text || '–' }}</option>
    </select>
    <UInput
      v-else-if="field.type === 'NUMBER'"
      v-model="number"
      v-bind="common"
      size="lg"
      :inputmode="Number(field.min ?? -1) < 0 ? 'text' : 'decimal'"
    />
    <UInput
      v-else-if="field.type === 'DATE'"
      v-model="value"
      v-bind="common"
      size="lg"
      type="date"
      :min="field.earliestDate ?? undefined"
      max="9999-12-31"
    />
    <UInput v-else-if="field.maxLength && field.maxLength < 256" v-model="value" v-bind="common" size="lg" />
    <UTextarea v-else v-model="value" v-bind="common" size="lg" :rows="1" :maxrows="8" autoresize />
  </UFormField>
</template>
