<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import ListPage from '../parts/lists/ListPage.vue'
import RowLink from '../parts/lists/RowLink.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import { methodOf } from './discountForm'
import type { Discount } from './discountForm'
import DiscountStatus from './DiscountStatus.vue'
import { useDiscounts } from './useDiscounts'
import { useDiscountTexts } from './useDiscountTexts'

const { can } = useSession()
const { t } = useI18n()
const { number } = useFormat()
const { titleOf, offerOf, periodOf, sumsOf } = useDiscountTexts()
const { filters, paging, typed } = useFilters('q')
const list = useDiscounts(() => ({ after: paging.after, search: filters.value.q || null }))

const columns = computed(() => [
  { id: 'title', header: t('consoleDiscounts.discount'), class: 'w-full min-w-40 whitespace-normal' },
  { id: 'status', header: t('consoleDiscounts.status') },
  { id: 'method', header: t('consoleDiscounts.fields.method'), class: 'max-md:hidden' },
  { id: 'period', header: t('consoleDiscounts.sections.dates'), class: 'max-xl:hidden' },
  { id: 'used', header: t('consoleDiscounts.used'), numeric: true },
  { id: 'revenue', header: t('consoleDiscounts.revenue'), numeric: true, class: 'max-sm:hidden' },
])
const empty = computed(() => {
  const state = filters.value.q ? 'noMatch' : 'empty'
  return { title: t(`consoleDiscounts.${state}.title`), text: t(`consoleDiscounts.${state}.text`) }
})

const detailOf = (row: Discount) => [row.name, offerOf(row)].filter((text) => text && text !== titleOf(row)).join(' · ')
const usageOf = ({ usageCount, usageLimit }: Discount) =>
  number(usageCount) + (usageLimit ? ` / ${number(usageLimit)}` : '')
</script>

<template>
  <ListPage
    :title="$t('consoleDiscounts.title')"
    :text="$t('consoleDiscounts.lead')"
    :list="list"
    :paging="paging"
    :columns="columns"
    :empty="empty"
  >
    <template #buttons>
      <SecondaryButton v-if="can('CATALOGUE_WRITE')" :to="{ name: 'console-price-list-new' }">
        {{ $t('consolePriceLists.new.sale.title') }}
      </SecondaryButton>
      <UButton v-if="can('DISCOUNTS_WRITE')" :to="{ name: 'console-discount-new' }" icon="i-lucide-plus">
        {{ $t('consoleDiscounts.new') }}
      </UButton>
    </template>
    <template #above>
      <SearchBox v-model="typed.q" :label="$t('consoleDiscounts.search')" class="mb-5 max-w-lg" />
    </template>
    <template #title="{ row }">
      <RowLink :to="{ name: 'console-discount', params: { id: row.id } }" class="wrap-anywhere">
        {{ titleOf(row) }}
      </RowLink>
      <p class="wrap-anywhere text-muted">{{ detailOf(row) }}</p>
    </template>
    <template #status="{ row }"><DiscountStatus :status="row.status" /></template>
    <template #method="{ row }">{{ $t(`consoleDiscounts.methods.${methodOf(row)}`) }}</template>
    <template #period="{ row }">
      <span class="text-muted">{{ periodOf(row) }}</span>
    </template>
    <template #used="{ row }">{{ usageOf(row) }}</template>
    <template #revenue="{ row }">{{ sumsOf(row.revenue) }}</template>
  </ListPage>
</template>
