<script setup lang="ts">
import TextField from '@/ui/TextField.vue'
import TextAreaField from '../parts/forms/TextAreaField.vue'
import { useFields } from '../parts/forms/useFields'
import MissingRateNotice from '../priceLists/MissingRateNotice.vue'
import CheckField from './CheckField.vue'
import CountriesField from './CountriesField.vue'
import type { SettingsForm } from './settingsForm'

const form = defineModel<SettingsForm>('form', { required: true })
const field = useFields(form, 'consoleSettings.fields', 'consoleSettings.help')
</script>

<template>
  <CheckField v-bind="field('bankTransfer.enabled')" />
  <TextAreaField v-bind="field('bankTransfer.instructions')" :rows="4" />
  <TextField v-bind="field('bankTransfer.days')" inputmode="numeric" class="max-w-32" />
  <CheckField v-bind="field('cashOnDelivery.enabled', 'cashOnDelivery')" />
  <div
    v-if="form['cashOnDelivery.enabled'] || form['cashOnDelivery.maxTotal']"
    class="space-y-5 border-l-2 border-default pl-4"
  >
    <CountriesField v-model="form['cashOnDelivery.countryCodes']" name="cashOnDelivery.countryCodes" />
    <TextField
      v-bind="field('cashOnDelivery.maxTotal')"
      :label="$t('consoleSettings.fields.maxTotal', { currency: form.currency })"
      inputmode="decimal"
      class="max-w-32"
    />
    <MissingRateNotice v-if="form['cashOnDelivery.maxTotal']" />
  </div>
  <CheckField v-bind="field('payAtPickup')" />
</template>
