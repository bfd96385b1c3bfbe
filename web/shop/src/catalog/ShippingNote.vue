<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { isZero } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import type { Offer } from './useOffers'

/** The shipping cost of one unit, and its delivery time. Two lines are reserved while they load. */
const props = defineProps<{ method?: Offer['shipping']; inStock: boolean }>()
const { t, locale } = useI18n()
const { money } = useFormat()

const text = computed(() => {
  if (!props.method) return ''
  const { countryCode, price, freeFrom, minDays, maxDays } = props.method
  const country = countryCode ? ` (${new Intl.DisplayNames(locale.value, { type: 'region' }).of(countryCode)})` : ''
  const kind = isZero(price.amount) ? 'free' : freeFrom ? 'freeFrom' : 'price'
  const cost = t(`catalog.shipping.${kind}`, { country, price: money(price), from: money(freeFrom ?? price) })
  const days = maxDays === null ? `${minDays}+` : [...new Set([minDays || 1, maxDays || 1])].join('–')
  return props.inStock && (minDays || maxDays !== null)
    ? `${cost} · ${t('catalog.shipping.days', { days }, days === '1' ? 1 : 2)}`
    : cost
})
</script>

<template>
  <p class="mt-1 -mb-3 min-h-10 text-sm text-muted">{{ text }}</p>
</template>
