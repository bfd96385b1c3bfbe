<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { taxLabelOf } from '@/shop/taxLabel'
import { useShop } from '@/shop/useShop'

/** The head of a packing slip: the shop's logo and name, and the seller's details. */
const { t, locale } = useI18n()
const { shop } = useShop()

const lines = computed(() => {
  const { seller } = shop.value
  const country = seller.countryCode && new Intl.DisplayNames(locale.value, { type: 'region' }).of(seller.countryCode)
  const vatId = seller.vatId && t(taxLabelOf(seller.vatId), { id: seller.vatId })
  return [...(seller.formatted ?? []), country, seller.email, seller.phone, vatId, seller.registration].filter(Boolean)
})
</script>

<template>
  <div class="mb-8 flex flex-wrap items-start justify-between gap-6 [overflow-wrap:anywhere]">
    <div>
      <img v-if="shop.logoUrl" :src="shop.logoUrl" alt="" class="mb-2 h-12 max-w-48 object-contain object-left" />
      <p class="text-lg font-semibold text-highlighted">{{ shop.name }}</p>
    </div>
    <p v-if="lines.length > 0" class="text-xs">
      <span v-for="(line, index) in lines" :key="index" class="block">{{ line }}</span>
    </p>
  </div>
</template>
