<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { countryOptions } from '@/checkout/address/countries'
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'
import { selectedCount, termsOf } from './discountForm'
import type { DiscountForm } from './discountForm'
import { useDiscountTexts } from './useDiscountTexts'

/** Says in plain words what the form's discount will do. */
const props = defineProps<{ form: DiscountForm }>()
const { t, locale } = useI18n()
const { shop } = useShop()
const { money, number } = useFormat()
const { offerOf, periodOf } = useDiscountTexts()

const terms = computed(() => termsOf(props.form))
const counted = (key: string, count: number | null) =>
  count && t(`consoleDiscounts.summary.${key}`, { count: number(count) }, count)

const lines = computed(() => {
  const { code, productIds, productGroupIds, categoryIds, minSubtotal, minQuantity, usageLimit, perCustomerLimit } =
    terms.value
  const { buyXGetY, combinable, startsOn, endsOn } = terms.value
  const countries = countryOptions(terms.value.countryCodes, locale.value)
    .map(({ text }) => text)
    .join(', ')
  return [
    code ? t('consoleDiscounts.summary.code', { code }) : t(`consoleDiscounts.help.${props.form.method}`),
    counted('products', productIds.length + productGroupIds.length),
    counted('categories', categoryIds.length),
    props.form.excludeSaleItems && t('consoleDiscounts.summary.excludeSaleItems'),
    countries && t('consoleDiscounts.summary.countries', { countries }),
    buyXGetY && selectedCount(buyXGetY) > 0 && t('consoleDiscounts.summary.buys'),
    buyXGetY && counted('maxPerOrder', buyXGetY.maxPerOrder),
    minSubtotal && t('consoleDiscounts.summary.minSubtotal', { amount: money(minSubtotal) }),
    counted('minQuantity', minQuantity),
    counted('usageLimit', usageLimit),
    counted('perCustomerLimit', perCustomerLimit),
    !usageLimit && !perCustomerLimit && props.form.method !== 'generated' && t('consoleDiscounts.summary.unlimited'),
    t(`consoleDiscounts.summary.${combinable ? 'combines' : 'alone'}`),
    periodOf(terms.value) + (startsOn || endsOn ? ` (${shop.value.timeZone})` : ''),
  ].filter(Boolean)
})
</script>

<template>
  <section :aria-label="$t('consoleDiscounts.summary.title')" class="rounded-lg bg-muted p-5">
    <h2 class="text-sm font-medium text-toned">{{ $t('consoleDiscounts.summary.title') }}</h2>
    <p class="mt-1 text-lg font-semibold text-highlighted">
      {{ offerOf(terms) || $t('consoleDiscounts.summary.noValue') }}
    </p>
    <ul class="mt-3 list-disc space-y-1 pl-5 text-sm wrap-anywhere text-default">
      <li v-for="(line, index) in lines" :key="index">{{ line }}</li>
    </ul>
  </section>
</template>
