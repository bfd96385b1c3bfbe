<script setup lang="ts">
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import CategoryPicker from '../products/CategoryPicker.vue'
import FormSection from '../products/FormSection.vue'
import ProductSearch from '../products/ProductSearch.vue'
import { useCurrencies } from '../products/useProducts'
import { MAX_SELECTED, TARGETS } from './discountForm'
import type { DiscountForm } from './discountForm'
import { useProductNames } from './useProductNames'

/** The fields for a discount's target, size and products. */
const form = defineModel<DiscountForm>('form', { required: true })
const { t } = useI18n()
const { currencies, ownCurrency } = useCurrencies()
const groupNames = useProductNames('productGroup', () => form.value.productGroupIds)
// Single variants can be added only through the API.
const variantNames = useProductNames('product', () => form.value.productIds)

const targets = computed(() => TARGETS.map((value) => ({ value, label: t(`consoleDiscounts.targets.${value}`) })))
const kinds = computed(() => ['percent', 'amount'].map((value) => ({ value, text: t(`consoleDiscounts.kinds.${value}`) })))
const scopes = computed(() => ['all', 'some'].map((value) => ({ value, text: t(`consoleDiscounts.scopes.${value}`) })))
const currencyOptions = computed(() =>
  [...new Set([ownCurrency.value, form.value.currencyCode, ...currencies.value])].map((code) => ({ value: code, text: code })),
)

const named = (ids: string[], names: { get: (id: string) => string | null | undefined }) =>
  ids.map((id) => ({ id, name: names.get(id) ?? t(names.get(id) === null ? 'consoleSettings.products.deleted' : 'console.loading') }))
const products = computed(() => [...named(form.value.productGroupIds, groupNames), ...named(form.value.productIds, variantNames)])

function remove(removed: string) {
  form.value.productGroupIds = form.value.productGroupIds.filter((id) => id !== removed)
  form.value.productIds = form.value.productIds.filter((id) => id !== removed)
}

// Most shipping discounts are free shipping. The suggestion must not turn into a free order when the target changes again.
let isSuggested = false
watch(
  () => form.value.target,
  (target) => {
    if (isSuggested && form.value.percent === '100') form.value.percent = ''
    isSuggested = target === 'SHIPPING' && form.value.kind === 'percent' && form.value.percent === ''
    if (isSuggested) form.value.percent = '100'
  },
)
</script>

<template>
  <FormSection :title="$t('consoleDiscounts.sections.value')">
    <URadioGroup v-model="form.target" :legend="$t('consoleDiscounts.fields.target')" :items="targets" />
    <div class="grid items-start gap-4 sm:grid-cols-[1fr_1fr_6rem]">
      <SelectField v-model="form.kind" :label="$t('consoleDiscounts.fields.kind')" :options="kinds" large />
      <TextField v-if="form.kind === 'percent'" v-model="form.percent" name="percent" :label="$t('consoleDiscounts.fields.percent')" inputmode="decimal" autocomplete="off" />
      <TextField v-else v-model="form.amount" name="amount" :label="$t('consoleDiscounts.fields.amount')" inputmode="decimal" autocomplete="off" />
      <SelectField
        v-if="form.kind === 'amount' || form.minSubtotal"
        v-model="form.currencyCode"
        :label="$t('consoleProducts.currency')"
        :options="currencyOptions"
        large
      />
    </div>
    <p v-if="form.kind === 'amount'" class="text-sm text-muted">{{ $t('consoleDiscounts.help.amount') }}</p>
    <UFormField v-if="form.target === 'PRODUCT' || form.scope === 'some'" name="selection">
      <div class="space-y-4">
        <SelectField v-model="form.scope" :label="$t('consoleDiscounts.fields.scope')" :options="scopes" large />
        <template v-if="form.scope === 'some'">
          <ProductSearch
            :label="$t('console.products')"
            :search-label="$t('consoleDiscounts.searchProducts')"
            :chosen="products"
            :max="MAX_SELECTED"
            @add="form.productGroupIds = [...form.productGroupIds, $event]"
            @remove="remove"
          />
          <CategoryPicker v-model="form.categoryIds" :label="$t('consoleDiscounts.fields.categoryIds')" />
          <p class="text-muted">{{ $t('consoleDiscounts.help.categoryIds') }}</p>
        </template>
      </div>
    </UFormField>
  </FormSection>
</template>
