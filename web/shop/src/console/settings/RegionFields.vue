<script setup lang="ts">
import { computed } from 'vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { useCurrencies } from '../products/useProducts'
import type { SettingsForm } from './settingsForm'

const form = defineModel<SettingsForm>('form', { required: true })
const { currencies } = useCurrencies()

const optionsOf = (values: readonly string[]) =>
  [...new Set(values)].map((value) => ({ value, text: value.replaceAll('_', ' ') }))

const currencyOptions = computed(() => optionsOf([...currencies.value, form.value.currency]))
const timeZones = computed(() => optionsOf(['UTC', ...Intl.supportedValuesOf('timeZone'), form.value.timeZone]))
</script>

<template>
  <div class="grid gap-5 sm:grid-cols-2">
    <UFormField name="currency" :help="$t('consoleSettings.help.currency')">
      <SelectField
        v-model="form.currency"
        :label="$t('consoleSettings.fields.currency')"
        :options="currencyOptions"
        large
      />
    </UFormField>
    <TextField
      v-model="form.locale"
      name="locale"
      :label="$t('consoleSettings.fields.locale')"
      :help="$t('consoleSettings.help.locale')"
      autocapitalize="off"
    />
    <UFormField name="timeZone" :help="$t('consoleSettings.help.timeZone')">
      <SelectField v-model="form.timeZone" :label="$t('consoleSettings.fields.timeZone')" :options="timeZones" large />
    </UFormField>
  </div>
</template>
