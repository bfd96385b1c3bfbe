<script setup lang="ts">
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import FormSection from '../products/FormSection.vue'
import { useCurrencies } from '../products/useProducts'
import { TARGETS } from './discountForm'
import type { DiscountForm } from './discountForm'
import SelectionField from './SelectionField.vue'

/** The fields for a discount's target, size and products. */
const form = defineModel<DiscountForm>('form', { required: true })
const { t } = useI18n()
const { currencies, ownCurrency } = useCurrencies()

const isBuyXGetY = computed(() => form.value.target === 'BUY_X_GET_Y')
const targets = computed(() => TARGETS.map((value) => ({ value, label: t(`consoleDiscounts.targets.${value}`) })))
const kinds = computed(() =>
  ['percent', 'amount'].map((value) => ({ value, text: t(`consoleDiscounts.kinds.${value}`) })),
)
const currencyOptions = computed(() =>
  [...new Set([ownCurrency.value, form.value.currencyCode, ...currencies.value])].map((code) => ({
    value: code,
    text: code,
  })),
)

// Shipping and the Y of "Buy X, get Y" are usually free. The suggestion must not turn into a free order when the target changes again.
let isSuggested = false
watch(
  () => form.value.target,
  (target) => {
    if (isSuggested && form.value.percent === '100') form.value.percent = ''
    if (isBuyXGetY.value) form.value.kind = 'percent'
    isSuggested =
      (target === 'SHIPPING' || isBuyXGetY.value) && form.value.kind === 'percent' && form.value.percent === ''
    if (isSuggested) form.value.percent = '100'
  },
)
</script>

<template>
  <FormSection :title="$t('consoleDiscounts.sections.value')">
    <URadioGroup v-model="form.target" :legend="$t('consoleDiscounts.fields.target')" :items="targets" />
    <div v-if="isBuyXGetY" class="grid items-start gap-4 sm:grid-cols-3">
      <TextField
        v-for="name in ['buyQuantity', 'getQuantity', 'maxPerOrder'] as const"
        :key="name"
        v-model="form[name]"
        :name="name"
        :label="$t(`consoleDiscounts.fields.${name}`)"
        :optional="name === 'maxPerOrder'"
        inputmode="numeric"
        autocomplete="off"
      />
    </div>
    <div class="grid items-start gap-4 sm:grid-cols-[1fr_1fr_6rem]">
      <SelectField
        v-if="!isBuyXGetY"
        v-model="form.kind"
        :label="$t('consoleDiscounts.fields.kind')"
        :options="kinds"
        large
      />
      <TextField
        v-if="form.kind === 'percent'"
        v-model="form.percent"
        name="percent"
        :label="$t('consoleDiscounts.fields.percent')"
        inputmode="decimal"
        autocomplete="off"
      />
      <TextField
        v-else
        v-model="form.amount"
        name="amount"
        :label="$t('consoleDiscounts.fields.amount')"
        inputmode="decimal"
        autocomplete="off"
      />
      <SelectField
        v-if="form.kind === 'amount' || form.minSubtotal"
        v-model="form.currencyCode"
        :label="$t('consoleProducts.currency')"
        :options="currencyOptions"
        large
      />
    </div>
    <p v-if="form.kind === 'amount'" class="text-sm text-muted">{{ $t('consoleDiscounts.help.amount') }}</p>
    <template v-if="isBuyXGetY">
      <p class="text-sm text-muted">{{ $t('consoleDiscounts.help.buyXGetY') }}</p>
      <SelectionField
        :model-value="form"
        name="selection"
        :label="$t('consoleDiscounts.fields.gets')"
        :all-text="$t('consoleDiscounts.scopes.all')"
      />
      <SelectionField
        v-model="form.buys"
        name="buys"
        :label="$t('consoleDiscounts.fields.buys')"
        :all-text="$t('consoleDiscounts.scopes.same')"
      />
    </template>
    <SelectionField
      v-else-if="form.target === 'PRODUCT' || form.scope === 'some'"
      :model-value="form"
      name="selection"
      :label="$t('consoleDiscounts.fields.scope')"
      :all-text="$t('consoleDiscounts.scopes.all')"
    />
  </FormSection>
</template>
