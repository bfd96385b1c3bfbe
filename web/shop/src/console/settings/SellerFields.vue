<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { countryOptions, WORLD } from '@/checkout/address/countries'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { useFields } from '../parts/forms/useFields'
import type { SettingsForm } from './settingsForm'

const form = defineModel<SettingsForm>('form', { required: true })
const field = useFields(form, 'consoleSettings.fields', 'consoleSettings.help')
const { t, locale } = useI18n()

const countries = computed(() => [{ value: '', text: t('console.none') }, ...countryOptions(WORLD, locale.value)])
</script>

<template>
  <TextField v-bind="field('seller.company')" autocomplete="organization" />
  <div class="grid gap-5 sm:grid-cols-2">
    <TextField v-bind="field('seller.line1')" autocomplete="address-line1" />
    <TextField v-bind="field('seller.line2')" autocomplete="address-line2" />
    <TextField v-bind="field('seller.city')" autocomplete="address-level2" />
    <TextField v-bind="field('seller.postalCode')" autocomplete="postal-code" />
    <TextField v-bind="field('seller.regionCode')" />
    <UFormField name="seller.countryCode">
      <SelectField
        v-model="form['seller.countryCode']"
        :label="$t('consoleSettings.fields.countryCode')"
        :options="countries"
        large
      />
    </UFormField>
    <TextField v-bind="field('seller.email')" type="email" autocomplete="email" />
    <TextField v-bind="field('seller.phone')" type="tel" autocomplete="tel" />
    <TextField v-bind="field('seller.vatId')" />
    <TextField v-bind="field('seller.registration')" />
  </div>
</template>
