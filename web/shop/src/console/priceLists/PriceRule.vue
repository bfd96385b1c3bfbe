<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useShop } from '@/shop/useShop'
import { digitsOfCurrency } from '@/ui/money'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { typedIn } from '../parts/forms/numbers'
import CategoryPicker from '../products/CategoryPicker.vue'
import FormSection from '../products/FormSection.vue'
import { isReduction } from './priceListForm'
import type { PriceListForm } from './priceListForm'

/** The fields for how a list calculates its prices. */
const form = defineModel<PriceListForm>('form', { required: true })
const { t, locale } = useI18n()
const { shop } = useShop()

const rules = computed(() => {
  const converts = form.value.rule === 'rate' || form.value.currencyCode !== shop.value.currency
  return [...(converts ? ['rate'] : []), 'percent', 'fixed'].map((value) => ({
    value,
    label: t(`consolePriceLists.rules.${value}`),
  }))
})
const scopes = computed(() => ['all', 'some'].map((value) => ({ value, text: t(`consolePriceLists.scopes.${value}`) })))

const roundings = computed(() => {
  const common =
    digitsOfCurrency(form.value.currencyCode) === 0
      ? ['10/', '100/']
      : ['0.05/', '0.1/', '1/', '/0.9', '/0.95', '/0.99']
  return [...new Set(['/', ...common, form.value.rounding])].map((value) => {
    const [multiple, ending] = value.split('/').map((decimal) => typedIn(locale.value, decimal.replace(/\.\d$/, '$&0')))
    const parts = [
      multiple && t('consolePriceLists.rounding.multiple', { multiple }),
      ending && t('consolePriceLists.rounding.ending', { ending: ending.replace(/^0\b/, '') }),
    ]
    return { value, text: parts.filter(Boolean).join(' · ') || t('console.none') }
  })
})
</script>

<template>
  <FormSection :title="$t('consolePriceLists.prices')">
    <URadioGroup v-model="form.rule" :legend="$t('consolePriceLists.fields.rule')" :items="rules" />
    <div v-if="form.rule !== 'fixed'" class="grid items-start gap-4 sm:grid-cols-2">
      <TextField
        v-if="form.rule === 'percent'"
        v-model="form.percentOff"
        name="percentOff"
        :label="$t('consoleDiscounts.fields.percent')"
        inputmode="decimal"
        autocomplete="off"
      />
      <TextField
        v-else
        v-model="form.exchangeRate"
        name="exchangeRate"
        :label="$t('consolePriceLists.fields.exchangeRate', { from: shop.currency, to: form.currencyCode })"
        :help="$t('consolePriceLists.help.exchangeRate')"
        inputmode="decimal"
        autocomplete="off"
      />
      <SelectField
        v-model="form.rounding"
        :label="$t('consolePriceLists.fields.rounding')"
        :options="roundings"
        large
      />
    </div>
    <p v-if="form.rule !== 'fixed' && form.rounding !== '/'" class="text-sm text-muted">
      {{ $t('consolePriceLists.help.rounding') }}
    </p>
    <UFormField v-if="form.rule === 'percent'" name="categoryIds">
      <SelectField v-model="form.scope" :label="$t('consoleDiscounts.fields.scope')" :options="scopes" large />
      <CategoryPicker
        v-if="form.scope === 'some'"
        v-model="form.categoryIds"
        :label="$t('consoleDiscounts.fields.categoryIds')"
        class="mt-4"
      />
    </UFormField>
    <UCheckbox
      v-if="isReduction(form) && (form.rule === 'percent' || form.currencyCode === shop.currency || form.allCurrencies)"
      v-model="form.allCurrencies"
      :label="$t('consolePriceLists.fields.allCurrencies')"
      :description="$t('consolePriceLists.help.allCurrencies')"
    />
    <TextField
      v-if="form.rule === 'fixed' && form.currencyCode !== shop.currency"
      v-model="form.invoiceRate"
      name="invoiceRate"
      :label="$t('consolePriceLists.fields.invoiceRate', { from: shop.currency, to: form.currencyCode })"
      :help="$t('consolePriceLists.help.invoiceRate', { currency: shop.currency })"
      optional
      inputmode="decimal"
      autocomplete="off"
    />
  </FormSection>
</template>
