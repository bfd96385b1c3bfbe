<script setup lang="ts">
import { computed } from 'vue'
import TextField from '@/ui/TextField.vue'
import CountrySelect from './CountrySelect.vue'
import RareField from './RareField.vue'
import RegionSelect from './RegionSelect.vue'
import { NOT_SERVED } from './address'
import { localFields } from './countryRules'
import type { Reach } from '../shipping/destinations'
import TypoHint from '../TypoHint.vue'
import { lacksHouseNumber } from '../typos'
import type { AddressFormState } from './useAddressForm'

/** The fields of an address in its country's order, for a form around them. */
const props = defineProps<{
  address: AddressFormState
  reach: Reach
  countryHelp?: string
  countryError?: string
  billed?: boolean
  /** Folds the company and the apartment. */
  folded?: boolean
}>()

const TOKENS = { city: 'address-level2', regionCode: 'address-level1', postalCode: 'postal-code' }

const form = computed(() => props.address.values)
const fields = computed(() => localFields(props.address.rules))
const regions = computed(() => props.address.rules?.regions ?? [])
const token = (name: string) => `${props.address.section} ${name}`
</script>

<template>
  <UFormField
    :name="address.nameOf('countryCode')"
    :label="$t('checkout.fields.countryCode')"
    :help="countryHelp"
    :error="reach.isServed(form.countryCode) ? countryError : $t(`checkout.errors.${NOT_SERVED}`)"
  >
    <CountrySelect
      :model-value="form.countryCode"
      :countries="reach.countries"
      :autocomplete="token('country')"
      @update:model-value="address.setCountry"
    />
  </UFormField>
  <TextField
    v-model="form.fullName"
    :name="address.nameOf('fullName')"
    :label="$t('checkout.fields.fullName')"
    :autocomplete="token('name')"
  />
  <RareField
    v-model="form.company"
    :name="address.nameOf('company')"
    :label="$t('checkout.fields.company')"
    :folded
    :autocomplete="token('organization')"
  />
  <TextField
    v-model="form.line1"
    :name="address.nameOf('line1')"
    :label="$t('checkout.fields.line1')"
    :autocomplete="token('address-line1')"
  />
  <TypoHint v-if="lacksHouseNumber(form)" :typed="form.line1">{{ $t('checkout.hints.houseNumber') }}</TypoHint>
  <RareField
    v-model="form.line2"
    :name="address.nameOf('line2')"
    :label="$t('checkout.fields.line2')"
    :folded
    :autocomplete="token('address-line2')"
  />
  <div v-if="fields.length > 0" class="grid gap-x-4 gap-y-5 sm:auto-cols-fr sm:grid-flow-col">
    <div v-for="{ name, label, required } in fields" :key="name">
      <UFormField
        v-if="name === 'regionCode' && regions.length > 0"
        :name="address.nameOf(name)"
        :label="$t(`checkout.labels.${label}`)"
        :hint="required ? undefined : $t('ui.optional')"
      >
        <RegionSelect v-model="form.regionCode" :regions="regions" :autocomplete="token(TOKENS[name])" />
      </UFormField>
      <TextField
        v-else
        v-model="form[name]"
        :name="address.nameOf(name)"
        :label="$t(`checkout.labels.${label}`)"
        :optional="!required"
        :autocomplete="token(TOKENS[name])"
      />
    </div>
  </div>
  <!-- Autofill fills only fields that exist. These keep its values until the form has switched to its country. -->
  <template v-for="(autocomplete, name) in TOKENS" :key="name">
    <input
      v-if="!fields.some((field) => field.name === name)"
      v-model="form[name]"
      :autocomplete="token(autocomplete)"
      class="sr-only"
      tabindex="-1"
      aria-hidden="true"
    />
  </template>
  <TextField
    v-if="address.section === 'shipping'"
    v-model="form.phone"
    name="phone"
    :label="$t('checkout.fields.phone')"
    :help="billed ? undefined : $t('checkout.fields.phoneHelp')"
    optional
    type="tel"
    autocomplete="shipping tel"
  />
</template>
