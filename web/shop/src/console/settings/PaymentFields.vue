<script setup lang="ts">
import TextField from '@/ui/TextField.vue'
import MissingRateNotice from '../priceLists/MissingRateNotice.vue'
import CheckField from './CheckField.vue'
import CountriesField from './CountriesField.vue'
import type { SettingsForm } from './settingsForm'

const form = defineModel<SettingsForm>('form', { required: true })
</script>

<template>
  <CheckField
    v-model="form['bankTransfer.enabled']"
    name="bankTransfer.enabled"
    :label="$t('consoleSettings.fields.enabled')"
  />
  <UFormField
    name="bankTransfer.instructions"
    :label="$t('consoleSettings.fields.instructions')"
    :help="$t('consoleSettings.help.instructions')"
  >
    <UTextarea v-model="form['bankTransfer.instructions']" :rows="4" class="w-full" />
  </UFormField>
  <TextField
    v-model="form['bankTransfer.days']"
    name="bankTransfer.days"
    :label="$t('consoleSettings.fields.days')"
    :help="$t('consoleSettings.help.days')"
    inputmode="numeric"
    class="max-w-32"
  />
  <CheckField
    v-model="form['cashOnDelivery.enabled']"
    name="cashOnDelivery.enabled"
    :label="$t('consoleSettings.fields.cashOnDelivery')"
    :help="$t('consoleSettings.help.cashOnDelivery')"
  />
  <div
    v-if="form['cashOnDelivery.enabled'] || form['cashOnDelivery.maxTotal']"
    class="space-y-5 border-l-2 border-default pl-4"
  >
    <CountriesField v-model="form['cashOnDelivery.countryCodes']" name="cashOnDelivery.countryCodes" />
    <TextField
      v-model="form['cashOnDelivery.maxTotal']"
      name="cashOnDelivery.maxTotal"
      :label="$t('consoleSettings.fields.maxTotal', { currency: form.currency })"
      :help="$t('consoleSettings.help.maxTotal')"
      inputmode="decimal"
      class="max-w-32"
    />
    <MissingRateNotice v-if="form['cashOnDelivery.maxTotal']" />
  </div>
  <CheckField
    v-model="form.payAtPickup"
    name="payAtPickup"
    :label="$t('consoleSettings.fields.payAtPickup')"
    :help="$t('consoleSettings.help.payAtPickup')"
  />
</template>
