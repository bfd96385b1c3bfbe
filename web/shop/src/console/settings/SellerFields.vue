<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { countryOptions, WORLD } from '@/checkout/address/countries'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import type { SettingsForm } from './settingsForm'

const form = defineModel<SettingsForm>('form', { required: true })
const { t, locale } = useI18n()

const countries = computed(() => [{ value: '', text: t('console.none') }, ...countryOptions(WORLD, locale.value)])
</script>

<template>
  <TextField
    v-model="form['seller.company']"
    name="seller.company"
    :label="$t('consoleSettings.fields.company')"
    autocomplete="organization"
  />
  <div class="grid gap-5 sm:grid-cols-2">
    <TextField
      v-model="form['seller.line1']"
      name="seller.line1"
      :label="$t('consoleSettings.fields.line1')"
      autocomplete="address-line1"
    />
    <TextField
      v-model="form['seller.line2']"
      name="seller.line2"
      :label="$t('consoleSettings.fields.line2')"
      autocomplete="address-line2"
    />
    <TextField
      v-model="form['seller.city']"
      name="seller.city"
      :label="$t('consoleSettings.fields.city')"
      autocomplete="address-level2"
    />
    <TextField
      v-model="form['seller.postalCode']"
      name="seller.postalCode"
      :label="$t('consoleSettings.fields.postalCode')"
      autocomplete="postal-code"
    />
    <TextField
      v-model="form['seller.regionCode']"
      name="seller.regionCode"
      :label="$t('consoleSettings.fields.regionCode')"
      :help="$t('consoleSettings.help.regionCode')"
    />
    <UFormField name="seller.countryCode">
      <SelectField
        v-model="form['seller.countryCode']"
        :label="$t('consoleSettings.fields.countryCode')"
        :options="countries"
        large
      />
    </UFormField>
    <TextField
      v-model="form['seller.email']"
      name="seller.email"
      :label="$t('consoleSettings.fields.email')"
      type="email"
      autocomplete="email"
    />
    <TextField
      v-model="form['seller.phone']"
      name="seller.phone"
      :label="$t('consoleSettings.fields.phone')"
      type="tel"
      autocomplete="tel"
    />
    <TextField v-model="form['seller.vatId']" name="seller.vatId" :label="$t('consoleSettings.fields.vatId')" />
    <TextField
      v-model="form['seller.registration']"
      name="seller.registration"
      :label="$t('consoleSettings.fields.registration')"
    />
  </div>
</template>
