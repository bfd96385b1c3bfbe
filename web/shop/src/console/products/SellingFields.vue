<script setup lang="ts">
import { computed } from 'vue'
import { useShop } from '@/shop/useShop'
import { EU_VAT_RATES } from '../destinations/vatRates'
import FormSection from './FormSection.vue'
import type { ProductForm } from './productForm'
import ProductSearch from './ProductSearch.vue'

/** A product's quantity rule and related products. */
const form = defineModel<ProductForm>('form', { required: true })
const { shop } = useShop()
const isInEu = computed(() => (shop.value.seller.countryCode ?? '') in EU_VAT_RATES)

const LIMITS = ['min', 'max', 'step'] as const
const MAX_RELATED = 24
</script>

<template>
  <FormSection :title="$t('consoleProducts.fields.quantityRule')">
    <UFormField name="quantityRule" :help="$t('consoleProducts.help.quantityRule')">
      <div class="grid grid-cols-3 gap-2">
        <UFormField v-for="limit in LIMITS" :key="limit" :label="$t(`consoleProducts.selling.${limit}`)">
          <UInput v-model="form.quantityRule[limit]" inputmode="numeric" class="w-full" autocomplete="off" />
        </UFormField>
      </div>
    </UFormField>
  </FormSection>
  <FormSection :title="$t('consoleReturns.title')">
    <UCheckbox
      v-model="form.finalSale"
      :label="$t('consoleProducts.fields.finalSale')"
      :description="$t('consoleProducts.help.finalSale')"
    />
    <p v-if="form.finalSale && isInEu" role="status" class="border-l-2 border-warning pl-3 text-sm">
      {{ $t('consoleProducts.help.finalSaleInEu') }}
    </p>
  </FormSection>
  <FormSection :title="$t('consoleProducts.fields.related')">
    <ProductSearch
      class="text-sm"
      :label="$t('consoleProducts.selling.picked')"
      :search-label="$t('consoleProducts.selling.search')"
      :chosen="form.related"
      :max="MAX_RELATED"
      @add="(id, name) => form.related.push({ id, name })"
      @remove="form.related = form.related.filter(({ id }) => id !== $event)"
    />
    <p class="text-sm text-muted">{{ $t('consoleProducts.help.related') }}</p>
  </FormSection>
</template>
