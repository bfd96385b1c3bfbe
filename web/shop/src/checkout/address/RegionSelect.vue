<script setup lang="ts">
import { useFormField } from '@nuxt/ui/composables/useFormField'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { CountryRules } from './countryRules'

/** A state or province, as a native list, in a `UFormField` that names it. */
const props = defineProps<{ regions: CountryRules['regions'] }>()
const chosen = defineModel<string>({ required: true })
const { locale } = useI18n()
const { id, ariaAttrs } = useFormField()

const options = computed(() =>
  [...props.regions].sort((one, other) => one.name.localeCompare(other.name, locale.value)),
)
</script>

<template>
  <select
    :id="id"
    v-model="chosen"
    v-bind="ariaAttrs"
    class="h-9 w-full rounded-md border border-accented bg-default px-3 text-base text-highlighted aria-invalid:border-error md:text-sm"
  >
    <option value="">{{ $t('checkout.fields.select') }}</option>
    <option v-for="{ code, name } in options" :key="code" :value="code">{{ name }}</option>
  </select>
</template>
