<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { WORLD, countryOptions, homeCountry } from '@/checkout/address/countries'
import { currenciesOf, market } from '@/shop/market'
import { useShop } from '@/shop/useShop'
import PlainButton from '@/ui/PlainButton.vue'
import SelectField from '@/ui/SelectField.vue'

const emit = defineEmits<{ saved: [] }>()
const { locale } = useI18n()

const country = ref(market.value.countryCode ?? homeCountry(useShop().shop.value))
const codes = computed(() => currenciesOf(country.value))
const currency = ref(codes.value.find((code) => code === market.value.currencyCode) ?? codes.value[0] ?? '')
watch(country, () => (currency.value = codes.value[0] ?? ''))

const countries = computed(() => countryOptions(WORLD, locale.value))
const currencies = computed(() => {
  const names = new Intl.DisplayNames(locale.value, { type: 'currency' })
  return codes.value.map((value) => ({ value, text: `${value} – ${names.of(value)}` }))
})

function save() {
  market.value = { countryCode: country.value, currencyCode: currency.value }
  emit('saved')
}
</script>

<template>
  <form class="space-y-4 p-5" @submit.prevent="save">
    <SelectField v-model="country" :label="$t('app.market.country')" :options="countries" large />
    <SelectField v-model="currency" :label="$t('app.market.currency')" :options="currencies" large />
    <PlainButton type="submit" size="lg" class="w-full">{{ $t('app.market.save') }}</PlainButton>
  </form>
</template>
