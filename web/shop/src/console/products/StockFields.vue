<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { WORLD } from '@/checkout/address/countries'
import CountrySelect from '@/checkout/address/CountrySelect.vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { useFields } from '../parts/forms/useFields'
import SectionHead from '../parts/layout/SectionHead.vue'
import FoldedSection from './FoldedSection.vue'
import FormSection from './FormSection.vue'
import { GIFT_CARD_TAX_CLASS, STOCK_POLICIES } from './productForm'
import type { ProductForm } from './productForm'
import ThresholdField from './ThresholdField.vue'
import { useFieldTexts } from './useFieldTexts'
import { useVariantWarnings } from './useVariantWarnings'

/**
 * A variant's stock and shipping. `forSeveral`: they are the defaults of several new variants. `unstocked`: it is
 * new, and no stock was entered. `proposedSku`: it is new, and gets this SKU unless another is entered.
 */
const props = defineProps<{
  forSeveral?: boolean
  unstocked?: boolean
  bundle?: boolean
  proposedSku?: string
  threshold?: number | null
  disabled?: boolean
}>()
const form = defineModel<ProductForm>('form', { required: true })
const field = useFields(form, 'consoleProducts.fields', 'consoleProducts.help')

const { t } = useI18n()
const { summaryOf } = useFieldTexts()
const warnings = useVariantWarnings(form, () => props.bundle)
const isGiftCard = computed(() => form.value.taxClass === GIFT_CARD_TAX_CLASS)
const isCounted = computed(() => form.value.stockPolicy !== 'UNTRACKED' && !props.bundle)
const thresholdField = useTemplateRef('thresholdField')
const summary = computed(() =>
  [props.forSeveral ? '' : summaryOf(form.value, 'barcode'), thresholdField.value?.summary].filter(Boolean).join(' · '),
)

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
</script>

<template>
  <section class="border-t border-default pt-5">
    <SectionHead :title="$t('consoleProducts.sections.inventory')"><slot name="history" /></SectionHead>
    <fieldset :disabled="disabled" class="min-w-0 space-y-4">
      <div class="grid gap-4 sm:grid-cols-2">
        <slot v-if="isCounted" name="quantity" />
        <UFormField v-if="!bundle" name="stockPolicy">
          <SelectField
            :model-value="form.stockPolicy"
            :label="$t('consoleProducts.fields.stockPolicy')"
            :options="policyOptions"
            @update:model-value="choosePolicy"
          />
        </UFormField>
        <TextField
          v-bind="field('sku')"
          :label="$t('consoleProducts.sku')"
          :help="
            proposedSku === undefined ? undefined : $t(`consoleProducts.help.${forSeveral ? 'baseSku' : 'newSku'}`)
          "
          :placeholder="proposedSku"
          autocomplete="off"
          spellcheck="false"
          size="md"
        />
      </div>
      <FoldedSection
        v-if="isCounted || !forSeveral"
        minor
        :title="$t(isCounted ? 'consoleProducts.sections.moreStock' : 'consoleProducts.fields.barcode')"
        :summary="summary"
      >
        <div class="grid gap-4 sm:grid-cols-2">
          <TextField v-if="!forSeveral" v-bind="field('barcode')" autocomplete="off" spellcheck="false" size="md" />
          <ThresholdField v-if="isCounted" ref="thresholdField" :threshold="threshold" />
        </div>
      </FoldedSection>
    </fieldset>
  </section>
  <fieldset
    v-if="!isGiftCard || form.weightGrams || form.tariffCode || form.shippingClass"
    :disabled="disabled"
    class="min-w-0"
  >
    <FormSection :title="$t('consoleProducts.sections.shipping')">
      <div class="grid gap-4 sm:grid-cols-2">
        <UFormField v-if="!isGiftCard" name="requiresShipping">
          <UCheckbox
            :model-value="form.requiresShipping"
            :label="$t('consoleProducts.fields.requiresShipping')"
            :description="$t('consoleProducts.help.requiresShipping')"
            @update:model-value="toggleShipping"
          />
        </UFormField>
        <TextField v-bind="field('weightGrams')" inputmode="numeric" autocomplete="off" size="md" />
      </div>
      <p v-if="warnings.weightGrams" class="text-sm text-warning">{{ warnings.weightGrams }}</p>
      <FoldedSection
        v-if="form.requiresShipping || form.shippingClass || form.tariffCode"
        minor
        :title="$t('consoleProducts.sections.customs')"
        :summary="summaryOf(form, 'shippingClass', 'tariffCode', 'originCountry')"
      >
        <template #default="{ isOpen }">
          <div class="grid gap-4 sm:grid-cols-2">
            <TextField v-bind="field('shippingClass')" autocomplete="off" spellcheck="false" size="md" />
            <TextField v-bind="field('tariffCode')" autocomplete="off" size="md" />
            <UFormField name="originCountry" :label="$t('consoleProducts.fields.originCountry')">
              <CountrySelect v-if="isOpen" v-model="form.originCountry" :countries="WORLD">
                <option value="" />
              </CountrySelect>
            </UFormField>
          </div>
        </template>
        <template #warnings>
          <p v-if="warnings.shippingClass" class="text-warning">{{ warnings.shippingClass }}</p>
        </template>
      </FoldedSection>
    </FormSection>
  </fieldset>
</template>
