<script setup lang="ts">
import { useFormField } from '@nuxt/ui/composables/useFormField'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { countryOptions } from './countries'

/** A native country select for a labelled `UFormField`. The chosen country is always listed, after the slot. */
const props = defineProps<{ countries: readonly string[] }>()
const chosen = defineModel<string>({ required: true })
const { locale } = useI18n()
const { id, ariaAttrs } = useFormField()

const options = computed(() =>
  countryOptions([...new Set([...props.countries, chosen.value])].filter(Boolean), locale.value),
)
</script>

<template>
  <select
    :id="id"
    v-model="chosen"
    v-bind="ariaAttrs"
    class="h-9 w-full rounded-md border border-accented bg-default px-3 text-base text-highlighted aria-invalid:border-error md:text-sm"
  >
    <slot />
    <option v-for="{ value, text } in options" :key="value" :value="value">{{ text }}</option>
  </select>
</template>
