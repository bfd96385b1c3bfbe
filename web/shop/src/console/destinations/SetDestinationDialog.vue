<script setup lang="ts">
import { computed, ref, watch, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import { isZero } from '@/ui/money'
import SelectField from '@/ui/SelectField.vue'
import ActionDialog from '../parts/ActionDialog.vue'
import { typedIn } from '../parts/numbers'
import { useCurrencies } from '../products/useProducts'
import { SHIPPING_TAXES, TAX_CATEGORIES, formOf, keyOf, read, toInput } from './destinationForm'
import type { DestinationForm } from './destinationForm'
import { SetDestinationMutation } from './documents'
import type { Zone } from './methodForm'
import { useDestinationNames } from './useDestinationNames'

/** Adds or edits a zone's shipping rate and tax. */
const props = defineProps<{ destinations: readonly Zone[]; destination: Zone | null }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t, locale } = useI18n()
const toast = useToast()
const { options, nameOf } = useDestinationNames()
const { run, pending, userErrors, fault } = useAction(SetDestinationMutation)

const form = ref(formOf(props.destination, (amount) => typedIn(locale.value, amount)))
const input = computed(() => toInput(form.value))

const shippingTaxes = computed(() => SHIPPING_TAXES.map((value) => ({ value, text: t(`consoleDestinations.shippingTaxes.${value}`) })))

const isUntaxed = computed(() => isZero(read(form.value).taxPercent ?? '1'))
const taxCategories = computed(() => [
  ...(props.destination?.taxCategory ? [] : [{ value: '', text: t('consoleDestinations.taxCategories.none') }]),
  ...TAX_CATEGORIES.map((value) => ({ value, text: t(`consoleDestinations.taxCategories.${value}`) })),
])

const { currencies, ownCurrency } = useCurrencies()
const currencyOptions = computed(() => {
  const codes = new Set([ownCurrency.value, ...currencies.value].filter(Boolean))
  return [...codes].map((code) => ({ value: code, text: code }))
})
watchEffect(() => (form.value.currencyCode ||= ownCurrency.value))

// Prices in the United States and Canada are normally shown without tax.
watch(
  () => ['US', 'CA'].includes(form.value.countryCode),
  (addsTax) => (form.value.taxIncluded = !addsTax),
)

/** An empty field shows no error yet. */
const mistakes = computed(() => {
  const { shipping, freeFrom, taxPercent } = read(form.value)
  return {
    shipping: form.value.shipping && shipping === null ? t('consoleDestinations.wrongAmount') : undefined,
    freeFrom: freeFrom === null ? t('consoleDestinations.wrongAmount') : undefined,
    taxPercent: form.value.taxPercent && taxPercent === null ? t('consoleDestinations.wrongPercent') : undefined,
  }
})

const title = computed(() => {
  const { countryCode, currencyCode } = form.value
  if (!props.destination) return t('consoleDestinations.new')
  return t('consoleDestinations.changeOf', { country: nameOf(countryCode), currency: currencyCode })
})
const text = computed(() => {
  if (props.destinations.length === 0) return t('consoleDestinations.set.first')
  const { countryCode, currencyCode } = form.value
  const isThere = props.destinations.some((other) => keyOf(other) === `${countryCode} ${currencyCode}`)
  return t(`consoleDestinations.set.${isThere ? 'again' : 'another'}`)
})

async function confirm() {
  if (!input.value || !(await run(input.value))) return
  toast.add({ title: t('consoleDestinations.set.done'), icon: 'i-lucide-check' })
  emit('done')
}
</script>

<template>
  <ActionDialog
    open
    :title="title"
    :text="text"
    :confirm="$t('console.save')"
    :disabled="!input"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <div v-if="!destination" class="grid grid-cols-[1fr_6rem] gap-3">
      <SelectField v-model="form.countryCode" :label="$t('consoleDestinations.country')" :options="options" />
      <SelectField v-model="form.currencyCode" :label="$t('consoleProducts.currency')" :options="currencyOptions" />
    </div>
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
    <UFormField :label="$t('consoleDestinations.taxPercent')" :help="$t('consoleDestinations.taxPercentHelp')" required :error="mistakes.taxPercent">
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
    <SelectField
      :model-value="form.shippingTax"
      :label="$t('consoleDestinations.shippingTax')"
      :options="shippingTaxes"
      @update:model-value="form.shippingTax = $event as Zone['shippingTax']"
    />
  </ActionDialog>
</template>
