<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { taxLabelOf } from './taxLabel'
import { useShop } from './useShop'

const { t, locale } = useI18n()
const { shop } = useShop()

const seller = computed(() => shop.value.seller)
const lines = computed(() => {
  const { formatted = [], countryCode, vatId, registration } = seller.value
  const country = countryCode && new Intl.DisplayNames(locale.value, { type: 'region' }).of(countryCode)
  const tax = vatId && t(taxLabelOf(vatId), { id: vatId })
  return [...formatted, country, tax, registration].filter(Boolean)
})
</script>

<template>
  <address class="mt-6 max-w-xs text-sm wrap-anywhere text-muted not-italic">
    <p v-for="(line, index) in lines" :key="index">{{ line }}</p>
    <p v-if="seller.email" class="mt-2">
      <a :href="`mailto:${seller.email}`" class="inline-block py-1 underline hover:text-primary">{{ seller.email }}</a>
    </p>
    <p v-if="seller.phone">
      <a
        :href="`tel:${seller.phone.replace(/\(0\)|[^+\d]/g, '')}`"
        class="inline-block py-1 underline hover:text-primary"
      >
        {{ seller.phone }}
      </a>
    </p>
  </address>
</template>
