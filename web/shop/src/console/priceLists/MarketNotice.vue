<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import { countryOptions } from '@/checkout/address/countries'
import { reachOf } from '@/checkout/shipping/destinations'
import { DestinationsQuery } from '@/checkout/documents'
import { useShop } from '@/shop/useShop'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import type { PriceList } from './priceListForm'

/** Warns if a list's currency lacks a shipping zone, regular prices or a rate for invoices. */
const props = defineProps<{ list: PriceList; lists: readonly PriceList[] }>()
const EVERY_MS = 30_000

const { can } = useSession()
const { locale } = useI18n()
const { shop } = useShop()
const { data } = usePolledQuery({ query: DestinationsQuery, variables: {} }, EVERY_MS)

const currency = computed(() => props.list.currencyCode)
const reach = computed(() => reachOf(data.value?.destinations ?? [], currency.value))
const unserved = computed(() => props.list.countryCodes.filter((code) => !reach.value.isServed(code)))
const countries = computed(() =>
  countryOptions(unserved.value, locale.value)
    .map(({ text }) => text)
    .join(', '),
)

const lack = computed(() => {
  if (currency.value === shop.value.currency) return null
  const inCurrency = props.lists.filter(
    ({ currencyCode, status }) => currencyCode === currency.value && status !== 'ENDED',
  )
  const forEveryone = inCurrency.filter((list) => !list.percentOff && !list.customerGroupId && list.minQuantity === 1)
  if (forEveryone.length === 0) return 'noPrices'
  return forEveryone.some((list) => list.exchangeRate) || inCurrency.some((list) => list.invoiceRate) ? null : 'noRate'
})
</script>

<template>
  <div
    v-if="countries || reach.countries.length === 0"
    class="max-w-2xl space-y-2 border-l-2 border-warning py-1 pl-4 text-sm"
  >
    <p>{{ $t(`consolePriceLists.notice.${countries ? 'unserved' : 'noZone'}`, { currency, countries }) }}</p>
    <UButton
      v-if="can('SETTINGS_WRITE')"
      :to="{ name: 'console-destinations', query: { currency, countries: unserved.join() } }"
      size="sm"
    >
      {{ $t('consoleDestinations.new') }}
    </UButton>
  </div>
  <p v-if="lack" class="max-w-2xl border-l-2 border-warning py-1 pl-4 text-sm">
    {{ $t(`consolePriceLists.notice.${lack}`, { currency }) }}
  </p>
</template>
