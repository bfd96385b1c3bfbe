<script setup lang="ts">
import { computed } from 'vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { useCurrencies } from '../products/useProducts'
import type { SettingsForm } from './settingsForm'
import { zoneOptions } from './timeZones'

const form = defineModel<SettingsForm>('form', { required: true })
const { currencies } = useCurrencies()

const currencyOptions = computed(() =>
  [...new Set([...currencies.value, form.value.currency])].map((value) => ({ value, text: value })),
)
const timeZones = computed(() => zoneOptions(form.value.timeZone))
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
