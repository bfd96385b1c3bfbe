<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { market } from '@/shop/market'
import { useShop } from '@/shop/useShop'
import { usePriceTerms } from './usePriceTerms'

/** Says whether prices include tax and shipping. Its one line is reserved while the shipping zones load. */
const props = defineProps<{ currencyCode?: string | null; taxOnly?: boolean; net?: boolean }>()
const { t } = useI18n()
const { shop } = useShop()
const terms = usePriceTerms(() => props.currencyCode ?? market.value.currencyCode ?? shop.value.currency)
const text = computed(() => {
  const keys = terms.value
    ? [props.net ? 'withoutTax' : terms.value.tax, ...(props.taxOnly ? [] : [terms.value.shipping])]
    : []
  return keys.map((key) => t(`catalog.price.${key}`)).join(' · ')
})
</script>

<template>
  <p class="min-h-5 text-sm text-muted">{{ text }}</p>
</template>
