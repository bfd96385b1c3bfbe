<script setup lang="ts">
import { computed, ref, useId, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { WORLD } from '@/checkout/address/countries'
import CountrySelect from '@/checkout/address/CountrySelect.vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { useFields } from '../parts/forms/useFields'
import FixedPricesNote from '../priceLists/FixedPricesNote.vue'
import FormSection from './FormSection.vue'
import { CONTENT_UNITS, GIFT_CARD_TAX_CLASS, STOCK_POLICIES } from './productForm'
import type { ProductForm } from './productForm'
import { useCurrencies, useTaxClasses } from './useProducts'
import { useVariantWarnings } from './useVariantWarnings'

/**
 * The fields that each variant has for itself. `forSeveral`: they are the defaults of several new variants. `unstocked`: it is
 * new, and no stock was entered. `proposedSku`: it is new, and gets this SKU unless another is entered.
 */
const props = defineProps<{ forSeveral?: boolean; unstocked?: boolean; bundle?: boolean; proposedSku?: string }>()
const form = defineModel<ProductForm>('form', { required: true })
const field = useFields(form, 'consoleProducts.fields', 'consoleProducts.help')

const { t } = useI18n()
const { currencies, ownCurrency } = useCurrencies()
const taxClasses = useTaxClasses()
const warnings = useVariantWarnings(form, taxClasses, () => props.bundle)
const taxClassList = useId()
const firstPrice = form.value.price
const showsCustoms = ref(Boolean(form.value.tariffCode || form.value.originCountry))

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

const shippedPolicy = form.value.requiresShipping ? form.value.stockPolicy : 'TRACKED'
let isPolicyChosen = false

function choosePolicy(policy: string) {
  isPolicyChosen = true
  form.value.stockPolicy = policy as ProductForm['stockPolicy']
}

/** A download or service that is tracked without stock would be sold out. */
function toggleShipping() {
  form.value.requiresShipping = !form.value.requiresShipping
  if (props.unstocked && !isPolicyChosen)
    form.value.stockPolicy = form.value.requiresShipping ? shippedPolicy : 'UNTRACKED'
}

const policyOptions = computed(() =>
  STOCK_POLICIES.map((value) => ({ value, text: t(`consoleProducts.policies.${value}`) })),
)
const unitOptions = computed(() => CONTENT_UNITS.map((value) => ({ value, text: t(`consoleProducts.units.${value}`) })))
</script>

<template>
  <FormSection :title="$t('consoleProducts.sections.pricing')">
    <div class="grid gap-4 sm:grid-cols-2">
      <div class="grid grid-cols-[1fr_6rem] gap-2">
        <UFormField name="price" :label="$t('consoleProducts.fields.price')" required>
          <UInput v-model="form.price" inputmode="decimal" class="w-full" autocomplete="off" />
        </UFormField>
        <SelectField v-model="form.currencyCode" :label="$t('consoleProducts.currency')" :options="currencyOptions" />
      </div>
      <TextField v-bind="field('compareAtPrice')" inputmode="decimal" autocomplete="off" size="md" />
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
      <TextField v-if="!isGiftCard" v-bind="field('cost')" inputmode="decimal" autocomplete="off" size="md" />
      <FixedPricesNote v-if="proposedSku === undefined && form.price !== firstPrice" class="sm:col-span-2" />
      <p v-if="!isGiftCard && warnings.taxClass" class="text-sm text-warning sm:col-span-2">{{ warnings.taxClass }}</p>
      <UCheckbox
        v-if="!bundle"
        :model-value="isGiftCard"
        :label="$t('consoleProducts.fields.giftCard')"
        :description="$t('consoleProducts.help.giftCard')"
        class="sm:col-span-2"
        @update:model-value="toggleGiftCard"
      />
    </div>
  </FormSection>
  <FormSection :title="$t('consoleProducts.sections.inventory')">
    <div class="grid gap-4 sm:grid-cols-2">
      <TextField
        v-bind="field('sku')"
        :label="$t('consoleProducts.sku')"
        :help="proposedSku === undefined ? undefined : $t(`consoleProducts.help.${forSeveral ? 'baseSku' : 'newSku'}`)"
        :placeholder="proposedSku"
        autocomplete="off"
        spellcheck="false"
        size="md"
      />
      <TextField v-if="!forSeveral" v-bind="field('barcode')" autocomplete="off" spellcheck="false" size="md" />
      <UFormField v-if="!bundle" name="stockPolicy">
        <SelectField
          :model-value="form.stockPolicy"
          :label="$t('consoleProducts.fields.stockPolicy')"
          :options="policyOptions"
          @update:model-value="choosePolicy"
        />
      </UFormField>
      <slot name="quantity" />
      <TextField v-bind="field('weightGrams')" inputmode="numeric" autocomplete="off" size="md" />
      <TextField
        v-if="form.requiresShipping"
        v-bind="field('shippingClass')"
        autocomplete="off"
        spellcheck="false"
        size="md"
      />
      <p v-if="warnings.weightGrams ?? warnings.shippingClass" class="text-sm text-warning sm:col-span-2">
        {{ warnings.weightGrams }} {{ warnings.shippingClass }}
      </p>
      <UFormField v-if="!isGiftCard" name="requiresShipping" class="sm:col-span-2">
        <UCheckbox
          :model-value="form.requiresShipping"
          :label="$t('consoleProducts.fields.requiresShipping')"
          :description="$t('consoleProducts.help.requiresShipping')"
          @update:model-value="toggleShipping"
        />
      </UFormField>
      <details v-if="form.requiresShipping" :open="showsCustoms" class="sm:col-span-2">
        <summary class="w-fit cursor-pointer py-1 text-sm font-medium" @click.prevent="showsCustoms = !showsCustoms">
          {{ $t('consoleProducts.sections.customs') }}
        </summary>
        <div v-if="showsCustoms" class="mt-2 grid gap-4 sm:grid-cols-2">
          <TextField v-bind="field('tariffCode')" autocomplete="off" size="md" />
          <UFormField name="originCountry" :label="$t('consoleProducts.fields.originCountry')">
            <CountrySelect v-model="form.originCountry" :countries="WORLD"><option value="" /></CountrySelect>
          </UFormField>
        </div>
      </details>
    </div>
  </FormSection>
</template>
