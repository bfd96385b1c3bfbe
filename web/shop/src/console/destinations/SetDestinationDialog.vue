<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { isZero } from '@/ui/money'
import SelectField from '@/ui/SelectField.vue'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { useCurrencies, useTaxClasses } from '../products/useProducts'
import { useVatScheme } from '../taxes/useVatScheme'
import type { VatScheme } from '../taxes/useVatScheme'
import VatSchemeChoice from '../taxes/VatSchemeChoice.vue'
import {
  EUROPEAN_UNION,
  SEVERAL,
  SHIPPING_TAXES,
  TAX_CATEGORIES,
  hasRatePerCountry,
  hasSeveral,
  read,
  toInput,
  toSeveralInput,
} from './destinationForm'
import type { DestinationForm } from './destinationForm'
import { SetDestinationMutation, SetDestinationsMutation } from './documents'
import { useDestinationNames } from './useDestinationNames'
import { useZoneForm } from './useZoneForm'
import type { ZonePreset } from './useZoneForm'
import { EU_VAT_RATES, VAT_RATES_DAY } from './vatRates'
import ZoneCountries from './ZoneCountries.vue'
import { keyOf } from './zones'
import type { Zone } from './zones'

/** Adds or edits a zone's countries, shipping rate and tax. */
const props = defineProps<{ zones: readonly Zone[]; zone: Zone | null; preset?: ZonePreset }>()
const emit = defineEmits<{ saved: [warnings: string[]] }>()
const { t, te } = useI18n()
const { formatDate } = useFormat()
const { options, labelOf } = useDestinationNames()
const { form, taken, leftOut, addCountries, hasSuggestedRates } = useZoneForm(props)
const single = useAction(SetDestinationMutation)
const several = useAction(SetDestinationsMutation)

const isSeveral = computed(() => hasSeveral(form.value))
const vat = useVatScheme()
const scheme = ref<VatScheme>()
const asksScheme = computed(
  () => form.value.countryCode === EUROPEAN_UNION && (vat.isInUnion.value || !vat.country.value),
)
const changesScheme = computed(() => asksScheme.value && scheme.value !== vat.current.value)
const zoneAction = computed(() => (isSeveral.value ? several : single))
const action = computed(() => (changesScheme.value ? vat.action : zoneAction.value))
const areRatesConfirmed = ref(false)
const input = computed(() => (isSeveral.value ? toSeveralInput(form.value) : toInput(form.value)))

const places = computed(() => [
  { value: EUROPEAN_UNION, text: t('consoleDestinations.europeanUnion') },
  { value: SEVERAL, text: t('consoleDestinations.several') },
  ...options.value,
])
const day = computed(() => formatDate(`${VAT_RATES_DAY}T00:00:00Z`, { dateStyle: 'medium', timeZone: 'UTC' }))
const rateHelp = computed(() =>
  t(
    `consoleDestinations.${!props.zone && form.value.countryCode in EU_VAT_RATES ? 'suggestedRate' : 'taxPercentHelp'}`,
    { day: day.value },
  ),
)

const shippingTaxes = computed(() =>
  SHIPPING_TAXES.map((value) => ({ value, text: t(`consoleDestinations.shippingTaxes.${value}`) })),
)

const taxClasses = useTaxClasses()
const shippingClasses = computed(() =>
  [...new Set(['', ...taxClasses.value, form.value.shippingTaxClass])].map((value) => ({
    value,
    text: value || t('consoleDestinations.classOfItems'),
  })),
)

const isUntaxed = computed(() => isZero(read(form.value).taxPercent ?? '1'))
const taxCategories = computed(() => [
  ...(props.zone?.taxCategory ? [] : [{ value: '', text: t('consoleDestinations.taxCategories.none') }]),
  ...TAX_CATEGORIES.map((value) => ({ value, text: t(`consoleDestinations.taxCategories.${value}`) })),
])

const { currencies, ownCurrency } = useCurrencies()
const currencyOptions = computed(() => {
  const codes = new Set([ownCurrency.value, ...currencies.value].filter(Boolean))
  return [...codes].map((code) => ({ value: code, text: code }))
})

const wasSubmitted = ref(false)

/** An empty field shows no error until the form is submitted. */
const mistakes = computed(() => {
  const { shipping, freeFrom, taxPercent } = read(form.value)
  return {
    shipping:
      (wasSubmitted.value || form.value.shipping) && shipping === null
        ? t('consoleDestinations.wrongAmount')
        : undefined,
    freeFrom: freeFrom === null ? t('consoleDestinations.wrongAmount') : undefined,
    taxPercent:
      (wasSubmitted.value || form.value.taxPercent) && taxPercent === null
        ? t('consoleDestinations.wrongPercent')
        : undefined,
  }
})

/** The key of the label of the first field that prevents saving. */
const missing = computed(() => {
  const { shipping, freeFrom, taxPercent } = read(form.value)
  const checks = {
    'consoleDestinations.shipping': !shipping,
    'consoleDestinations.freeFrom': freeFrom === null,
    'consoleTaxes.scheme.title': asksScheme.value && !scheme.value,
    'consoleDestinations.countries.title': isSeveral.value && Object.keys(form.value.rates).length === 0,
    'consoleDestinations.taxPercent': !taxPercent,
    'consoleDestinations.exemptionReason': !toInput(form.value),
    'consoleDestinations.confirmRates': hasSuggestedRates.value && !areRatesConfirmed.value,
  }
  return Object.entries(checks).find(([, isMissing]) => isMissing)?.[0]
})
const { shippingExcludesTax, shippingTax, shippingTaxClass } = form.value
const hadShippingTaxOptions = shippingExcludesTax || shippingTax !== 'PROPORTIONAL' || shippingTaxClass !== ''

const title = computed(() =>
  props.zone ? t('consoleDestinations.changeOf', labelOf(props.zone)) : t('consoleDestinations.new'),
)
const text = computed(() => {
  if (props.zones.length === 0) return t('consoleDestinations.set.first')
  const isChosen = (row: Zone['countries'][number]) =>
    keyOf(row) === `${form.value.countryCode} ${form.value.currencyCode}`
  if (props.zones.some(({ countries }) => countries.length > 1 && countries.some(isChosen)))
    return t('consoleDestinations.set.split')
  return t(
    `consoleDestinations.set.${props.zone || taken.value.includes(form.value.countryCode) ? 'again' : 'another'}`,
  )
})

function warningText({ code, message }: { code: string; message: string }) {
  const key = `consoleDestinations.warnings.${code}`
  return te(key) ? t(key, { currency: form.value.currencyCode }) : message
}

async function confirm() {
  wasSubmitted.value = true
  if (missing.value || !input.value) return
  if (asksScheme.value && scheme.value && !(await vat.save(scheme.value))) return
  // The form has warned of each country that it takes from another zone.
  const rejoin = taken.value.some((code) => code in form.value.rates)
  const payload =
    'countryCodes' in input.value
      ? await several.run({ ...input.value, zoneId: props.zone?.zoneId, rejoin })
      : await single.run(input.value)
  if (payload) emit('saved', payload.warnings.map(warningText))
  return payload
}
</script>

<template>
  <FormDialog
    :title="title"
    :text="text"
    :confirm="$t('console.save')"
    :success="$t('consoleDestinations.set.done')"
    :width="isSeveral ? '2xl' : 'md'"
    :action="action"
    :submit="confirm"
  >
    <div v-if="!zone" class="grid grid-cols-[1fr_6rem] gap-3">
      <SelectField v-model="form.countryCode" :label="$t('consoleDestinations.country')" :options="places" />
      <SelectField v-model="form.currencyCode" :label="$t('consoleProducts.currency')" :options="currencyOptions" />
    </div>
    <UFormField v-if="isSeveral" :label="$t('consoleDestinations.name')" :hint="$t('ui.optional')">
      <UInput v-model="form.name" maxlength="100" class="w-full" autocomplete="off" />
    </UFormField>
    <div class="grid grid-cols-2 items-start gap-3">
      <UFormField :label="$t('consoleDestinations.shipping')" required :error="mistakes.shipping">
        <UInput v-model="form.shipping" inputmode="decimal" class="w-full" autocomplete="off" />
      </UFormField>
      <UFormField
        :label="$t('consoleDestinations.freeFrom')"
        :help="$t('consoleDestinations.freeFromHelp')"
        :error="mistakes.freeFrom"
      >
        <UInput v-model="form.freeFrom" inputmode="decimal" class="w-full" autocomplete="off" />
      </UFormField>
    </div>
    <VatSchemeChoice v-if="asksScheme" v-model="scheme" :country="vat.country.value" />
    <ZoneCountries v-if="isSeveral" v-model:form="form" :taken="taken" :left-out="leftOut" @add="addCountries" />
    <UFormField
      v-if="!hasRatePerCountry(form)"
      :label="$t('consoleDestinations.taxPercent')"
      :help="rateHelp"
      required
      :error="mistakes.taxPercent"
    >
      <UInput v-model="form.taxPercent" inputmode="decimal" class="w-24" autocomplete="off" />
    </UFormField>
    <template v-if="isUntaxed">
      <SelectField
        :model-value="form.taxCategory"
        :label="$t('consoleDestinations.taxCategory')"
        :options="taxCategories"
        @update:model-value="form.taxCategory = $event as DestinationForm['taxCategory']"
      />
      <UFormField
        v-if="form.taxCategory === 'EXEMPT' || form.taxCategory === 'EXPORT'"
        :label="$t('consoleDestinations.exemptionReason')"
        :help="$t(`consoleDestinations.exemptionHelp.${form.taxCategory}`)"
        :required="form.taxCategory === 'EXEMPT'"
      >
        <UInput v-model="form.exemptionReason" maxlength="200" class="w-full" autocomplete="off" />
      </UFormField>
    </template>
    <UCheckbox
      v-model="form.taxIncluded"
      :label="$t('consoleDestinations.taxIncluded')"
      :description="$t('consoleDestinations.taxIncludedText')"
    />
    <details :open="hadShippingTaxOptions" class="open:space-y-3">
      <summary class="w-fit cursor-pointer py-1 text-sm font-medium text-highlighted">
        {{ $t('consoleDestinations.shippingTaxOptions') }}
      </summary>
      <UCheckbox
        v-if="form.taxIncluded"
        v-model="form.shippingExcludesTax"
        :label="$t('consoleDestinations.shippingExcludesTax')"
        :description="$t('consoleDestinations.shippingExcludesTaxText')"
      />
      <SelectField
        :model-value="form.shippingTax"
        :label="$t('consoleDestinations.shippingTax')"
        :options="shippingTaxes"
        @update:model-value="form.shippingTax = $event as Zone['shippingTax']"
      />
      <SelectField
        v-if="form.shippingTax !== 'UNTAXED'"
        v-model="form.shippingTaxClass"
        :label="$t('consoleDestinations.shippingTaxClass')"
        :options="shippingClasses"
      />
    </details>
    <UCheckbox
      v-if="hasSuggestedRates"
      v-model="areRatesConfirmed"
      :label="$t('consoleDestinations.confirmRates')"
      :description="$t('consoleDestinations.confirmRatesHelp', { day })"
    />
    <p v-if="wasSubmitted && missing" role="alert" class="text-sm text-error">
      {{ $t('consoleDestinations.missing', { field: $t(missing) }) }}
    </p>
  </FormDialog>
</template>
