<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'
import { useCustomerGroups } from '../customerGroups/useCustomerGroups'
import { useDestinationNames } from '../destinations/useDestinationNames'
import DiscountStatus from '../discounts/DiscountStatus.vue'
import { typedIn } from '../parts/forms/numbers'
import ListPage from '../parts/lists/ListPage.vue'
import RowLink from '../parts/lists/RowLink.vue'
import { usePercentText } from '../parts/values/usePercentText'
import { PURPOSES } from './priceListForm'
import type { PriceList } from './priceListForm'
import { usePriceLists } from './usePriceLists'

const ICONS = { sale: 'i-lucide-calendar-clock', currency: 'i-lucide-coins', trade: 'i-lucide-users-round' }

const { can } = useSession()
const { t, locale } = useI18n()
const { shop } = useShop()
const { number, dateTime } = useFormat()
const percent = usePercentText()
const { summaryOf } = useDestinationNames()
const { nameOf } = useCustomerGroups()
const { lists, error, fetching, refresh } = usePriceLists()

const columns = computed(() => [
  { id: 'name', header: t('consolePriceLists.list'), class: 'min-w-40 whitespace-normal' },
  { id: 'conditions', header: t('consolePriceLists.conditions'), class: 'whitespace-normal max-md:hidden' },
  { id: 'currency', header: t('consoleProducts.currency') },
  { id: 'status', header: t('consoleDiscounts.status') },
])

const pricesOf = ({ percentOff, categoryIds, exchangeRate, currencyCode, priceCount }: PriceList) => [
  percentOff && t('consolePriceLists.summary.percentOff', { percent: percent(percentOff) }, categoryIds.length),
  exchangeRate && `1 ${shop.value.currency} = ${typedIn(locale.value, exchangeRate)} ${currencyCode}`,
  (priceCount > 0 || !(percentOff ?? exchangeRate)) &&
    t('consolePriceLists.summary.fixed', { count: number(priceCount) }, priceCount),
]

const conditionsOf = ({ startsAt, endsAt, countryCodes, customerGroupId, minQuantity }: PriceList) => [
  startsAt && t('consolePriceLists.summary.from', { time: dateTime(startsAt) }),
  endsAt && t('consolePriceLists.summary.until', { time: dateTime(endsAt) }),
  summaryOf(countryCodes),
  nameOf(customerGroupId),
  minQuantity > 1 && t('consolePriceLists.summary.minQuantity', { count: number(minQuantity) }),
]

const joined = (parts: unknown[]) => parts.filter(Boolean).join(' · ')
</script>

<template>
  <ListPage
    :title="$t('consolePriceLists.title')"
    :text="$t('consolePriceLists.lead')"
    :list="{ rows: lists ?? [], error, fetching, refresh }"
    :columns="columns"
    :empty="{ title: $t('consolePriceLists.empty.title'), text: $t('consolePriceLists.empty.text') }"
  >
    <template #above>
      <ul v-if="can('CATALOGUE_WRITE')" class="mb-8 grid gap-3 md:grid-cols-3">
        <li
          v-for="purpose in PURPOSES"
          :key="purpose"
          class="relative rounded-lg border border-default p-4 hover:bg-muted"
        >
          <RouterLink
            :to="{ name: 'console-price-list-new', query: { for: purpose } }"
            class="flex items-center gap-2 font-semibold text-highlighted after:absolute after:inset-0"
          >
            <UIcon :name="ICONS[purpose]" class="size-5 shrink-0 text-primary" />
            {{ $t(`consolePriceLists.new.${purpose}.title`) }}
          </RouterLink>
          <p class="mt-1 text-sm text-muted">{{ $t(`consolePriceLists.new.${purpose}.text`) }}</p>
        </li>
      </ul>
    </template>
    <template #name="{ row }">
      <RowLink :to="{ name: 'console-price-list', params: { id: row.id } }" class="wrap-anywhere">
        {{ row.name }}
      </RowLink>
      <p class="text-muted">{{ joined(pricesOf(row)) }}</p>
    </template>
    <template #conditions="{ row }">{{ joined(conditionsOf(row)) || $t('console.none') }}</template>
    <template #currency="{ row }">{{ row.allCurrencies ? $t('console.all') : row.currencyCode }}</template>
    <template #status="{ row }"><DiscountStatus :status="row.status" /></template>
  </ListPage>
</template>
