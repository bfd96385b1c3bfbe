<script setup lang="ts">
import { computed, useId, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { useFields } from '../parts/forms/useFields'
import FixedPricesNote from '../priceLists/FixedPricesNote.vue'
import FoldedSection from './FoldedSection.vue'
import FormSection from './FormSection.vue'
import { CONTENT_UNITS, GIFT_CARD_TAX_CLASS } from './productForm'
import type { ProductForm } from './productForm'
import { useFieldTexts } from './useFieldTexts'
import { useCurrencies, useTaxClasses } from './useProducts'
import { useVariantWarnings } from './useVariantWarnings'

/** A variant's price, cost and tax class. */
const props = defineProps<{ bundle: boolean }>()
const form = defineModel<ProductForm>('form', { required: true })
const field = useFields(form, 'consoleProducts.fields', 'consoleProducts.help')

const { t } = useI18n()
const { summaryOf } = useFieldTexts()
const { currencies, ownCurrency } = useCurrencies()
const taxClasses = useTaxClasses()
const warnings = useVariantWarnings(form, () => props.bundle)
const taxClassList = useId()
const firstPrice = form.value.price

/** The shop's currency first. A product keeps its currency even if that is no longer supported. */
const currencyOptions = computed(() => {
  const codes = new Set([ownCurrency.value, form.value.currencyCode, ...currencies.value].filter(Boolean))
  return [...codes].map((code) => ({ value: code, text: code }))
})
watchEffect(() => (form.value.currencyCode ||= ownCurrency.value))

/** Restored if the gift card box is cleared again. */
let asGoods: Partial<ProductForm> = { taxClass: '', requiresShipping: true }
const isGiftCard = computed(() => form.value.taxClass === GIFT_CARD_TAX_CLASS)

function toggleGiftCard() {
  if (isGiftCard.value) return void Object.assign(form.value, asGoods)
  const { taxClass, requiresShipping, stockPolicy } = form.value
  asGoods = { taxClass, requiresShipping, stockPolicy }
  Object.assign(form.value, { taxClass: GIFT_CARD_TAX_CLASS, requiresShipping: false, stockPolicy: 'UNTRACKED' })
}

const unitOptions = computed(() => CONTENT_UNITS.map((value) => ({ value, text: t(`consoleProducts.units.${value}`) })))
const summary = computed(() =>
  isGiftCard.value ? t('consoleProducts.fields.giftCard') : summaryOf(form.value, 'cost', 'taxClass', 'netContent'),
)
</script>

<template>
  <FormSection :title="$t('consoleProducts.sections.pricing')">
    <div class="grid grid-cols-2 gap-4">
      <UFormField name="price" :label="$t('consoleProducts.fields.price')" :hint="form.currencyCode" required>
        <UInput v-model="form.price" inputmode="decimal" class="w-full" autocomplete="off" />
      </UFormField>
      <TextField v-bind="field('compareAtPrice')" inputmode="decimal" autocomplete="off" size="md" />
    </div>
    <FixedPricesNote v-if="firstPrice && form.price !== firstPrice" />
    <FoldedSection minor :title="$t('consoleProducts.sections.morePricing')" :summary="summary">
      <div class="grid gap-4 sm:grid-cols-2">
        <TextField v-if="!isGiftCard" v-bind="field('cost')" inputmode="decimal" autocomplete="off" size="md" />
        <UFormField
          v-if="!isGiftCard"
          name="taxClass"
          :label="$t('consoleProducts.fields.taxClass')"
          :help="$t('consoleProducts.help.taxClass')"
        >
          <UInput v-model="form.taxClass" :list="taxClassList" class="w-full" autocomplete="off" spellcheck="false" />
          <datalist :id="taxClassList">
            <option v-for="taxClass in taxClasses" :key="taxClass" :value="taxClass" />
          </datalist>
        </UFormField>
        <div class="grid grid-cols-[1fr_6rem] gap-2">
          <UFormField
            name="netContent"
            :label="$t('consoleProducts.fields.netContent')"
            :help="$t('consoleProducts.help.netContent')"
          >
            <UInput v-model="form.netContent.amount" inputmode="decimal" class="w-full" autocomplete="off" />
          </UFormField>
          <SelectField
            :model-value="form.netContent.unit"
            :label="$t('consoleProducts.unit')"
            :options="unitOptions"
            @update:model-value="form.netContent.unit = $event as ProductForm['netContent']['unit']"
          />
        </div>
        <SelectField v-model="form.currencyCode" :label="$t('consoleProducts.currency')" :options="currencyOptions" />
        <UCheckbox
          v-if="!bundle"
          :model-value="isGiftCard"
          :label="$t('consoleProducts.fields.giftCard')"
          :description="$t('consoleProducts.help.giftCard')"
          class="sm:col-span-2"
          @update:model-value="toggleGiftCard"
        />
      </div>
      <template #warnings>
        <p v-if="!isGiftCard && warnings.taxClass" class="text-warning">{{ warnings.taxClass }}</p>
      </template>
    </FoldedSection>
  </FormSection>
</template>
