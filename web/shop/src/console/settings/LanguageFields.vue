<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { LOCALES } from '@/app/i18n'
import SelectField from '@/ui/SelectField.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'

/** Chooses the shop's languages. The model is their tags, joined by commas, with the default first. */
const joined = defineModel<string>({ required: true })
const { locale } = useI18n()

const chosen = computed({
  get: () => joined.value.split(','),
  set: (tags) => (joined.value = [...new Set(tags)].join()),
})
const first = computed({ get: () => chosen.value[0] ?? '', set: (tag) => (chosen.value = [tag, ...chosen.value]) })
const options = computed(() => {
  const names = new Intl.DisplayNames(locale.value, { type: 'language' })
  return LOCALES.map((value) => ({ value, text: names.of(value) ?? value })).sort((one, other) =>
    one.text.localeCompare(other.text),
  )
})
</script>

<template>
  <UFormField name="languages" :help="$t('consoleSettings.help.defaultLanguage')">
    <SelectField
      v-model="first"
      :label="$t('consoleSettings.fields.defaultLanguage')"
      :options="options"
      large
      class="max-w-xs"
    />
  </UFormField>
  <fieldset class="text-sm">
    <legend class="mb-1 font-medium text-default">{{ $t('consoleSettings.fields.languages') }}</legend>
    <div class="grid grid-cols-2 sm:grid-cols-3">
      <label v-for="{ value, text } in options" :key="value" class="flex items-center gap-2 py-1.5">
        <input
          v-model="chosen"
          type="checkbox"
          :value="value"
          :disabled="value === first"
          class="size-4 shrink-0 accent-primary"
        />
        {{ text }}
      </label>
    </div>
    <p class="mt-1 text-muted">{{ $t('consoleSettings.help.languages') }}</p>
  </fieldset>
  <SecondaryButton v-if="chosen.length > 1" :to="{ name: 'console-translations' }">
    {{ $t('consoleSettings.translate') }}
  </SecondaryButton>
</template>
