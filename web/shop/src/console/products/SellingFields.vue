<script setup lang="ts">
import { computed } from 'vue'
import { useShop } from '@/shop/useShop'
import { EU_VAT_RATES } from '../destinations/vatRates'
import FoldedSection from './FoldedSection.vue'
import type { ProductForm } from './productForm'
import ProductSearch from './ProductSearch.vue'
import { useFieldTexts } from './useFieldTexts'

/** A product's visibility, quantity rule, returns and related products. */
const form = defineModel<ProductForm>('form', { required: true })
const { shop } = useShop()
const { textsOf } = useFieldTexts()
const texts = computed(() => textsOf(form.value))
const isInEu = computed(() => (shop.value.seller.countryCode ?? '') in EU_VAT_RATES)

const LIMITS = ['min', 'max', 'step'] as const
const MAX_RELATED = 24
</script>

<template>
  <FoldedSection :title="$t('consoleProducts.sections.visibility')" :summary="texts.unlisted">
    <UCheckbox
      v-model="form.unlisted"
      :label="$t('consoleProducts.fields.unlisted')"
      :description="$t('consoleProducts.help.unlisted')"
    />
  </FoldedSection>
  <FoldedSection :title="$t('consoleProducts.fields.quantityRule')" :summary="texts.quantityRule">
    <UFormField name="quantityRule" :help="$t('consoleProducts.help.quantityRule')">
      <div class="grid grid-cols-3 gap-2">
        <UFormField v-for="limit in LIMITS" :key="limit" :label="$t(`consoleProducts.selling.${limit}`)">
          <UInput v-model="form.quantityRule[limit]" inputmode="numeric" class="w-full" autocomplete="off" />
        </UFormField>
      </div>
    </UFormField>
  </FoldedSection>
  <FoldedSection :title="$t('consoleReturns.title')" :summary="texts.finalSale">
    <UCheckbox
      v-model="form.finalSale"
      :label="$t('consoleProducts.fields.finalSale')"
      :description="$t('consoleProducts.help.finalSale')"
    />
    <template #warnings>
      <p v-if="form.finalSale && isInEu" role="status" class="border-l-2 border-warning pl-3 text-sm">
        {{ $t('consoleProducts.help.finalSaleInEu') }}
      </p>
    </template>
  </FoldedSection>
  <FoldedSection :title="$t('consoleProducts.fields.related')" :summary="texts.related">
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
  </FoldedSection>
</template>
